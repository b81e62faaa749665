namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The parts of a look that the modules of tasks and feeds have read, with their types.</summary>
internal static class ModuleLooks
{
    extension(Look look)
    {
        /// <summary>Its value is null if no migration cluster is shown, or before it was read.</summary>
        public Part<MigrationLook?> Migration => Typed(look.PartOf(Area.Task), value => (MigrationLook?)value);

        public Part<ImmutableArray<ChangefeedInfo>> Feeds =>
            Typed(look.PartOf(Area.Changefeed), value => ((FeedsLook?)value)?.Feeds ?? []);
    }

    private static Part<T> Typed<T>(Part<IModuleLook?> part, Func<IModuleLook?, T> convert) =>
        new(convert(part.Value), part.ReadAt, part.Failure);
}
