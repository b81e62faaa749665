using System.Net;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: the page works in an application that serves HTTPS and has its own sign-in.
/// Method: Kestrel with a self-signed certificate, cookie authentication, and a policy for commands.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class SignInTests(Browser browser) : IClassFixture<Browser>
{
    [Fact]
    public async Task The_sign_in_of_the_application_decides_who_reads_and_who_commands_and_the_data_ends_with_it()
    {
        await using Store store = await Store.StartAsync();
        await store.Etcd.Kv.PutAsync("/shop/stock/tea", "12");
        using X509Certificate2 certificate = SelfSigned();
        await using App app = await StartAsync(store, certificate);
        await using Tab tab = await browser.OpenAsync(app, "overview");
        await Expect(tab.Page.Locator("body")).ToHaveTextAsync("Please sign in.");

        await SignInAsync("bob");
        await Expect(tab.Button("Delete /shop/stock/tea")).ToHaveCountAsync(0);

        await SignInAsync("ann");
        await tab.Button("Delete /shop/stock/tea").ClickAsync();
        await tab.Dialog.GetByRole(AriaRole.Button, new() { Name = "Delete" }).ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("is deleted, at revision");

        await tab.Page.Context.ClearCookiesAsync();
        await Expect(tab.Page.Locator("body")).ToHaveTextAsync("Please sign in.");

        async Task SignInAsync(string name)
        {
            await tab.Page.GotoAsync($"{app.Address}/ao/login/{name}");
            await tab.Page.GotoAsync($"{app.Address}/ao#/keys?key=/shop/stock/tea");
            await Expect(tab.Page.Locator("pre.value")).ToHaveTextAsync("12");
        }
    }

    private static Task<App> StartAsync(Store store, X509Certificate2 certificate) => App.StartAsync(
        (builder, _) =>
        {
            builder.WebHost.UseKestrelHttpsConfiguration().ConfigureKestrel(
                kestrel => kestrel.ConfigureHttpsDefaults(https => https.ServerCertificate = certificate));
            builder.Services.AddSingleton(store.Etcd).AddActorOrchestratorDashboard(
                o => (o.Root, o.AllowCommands, o.CommandPolicy) = ("/shop/", true, "ann"));
            builder.Services.AddAuthentication().AddCookie(cookie => cookie.LoginPath = "/ao/login");
            builder.Services.AddAuthorizationBuilder().AddPolicy("ann", policy => policy.RequireUserName("ann"));
        },
        (app, routes) =>
        {
            routes.RequireAuthorization(policy => policy.RequireClaim(ClaimTypes.Name, "ann", "bob"));
            app.MapGet("/ao/login", () => "Please sign in.");
            app.MapGet("/ao/login/{name}", async (string name, HttpContext http) =>
            {
                await http.SignInAsync(new ClaimsPrincipal(new ClaimsIdentity([new(ClaimTypes.Name, name)], "test")));
                return "Signed in.";
            });
        },
        $"https://{IPAddress.Loopback}:{FreePorts.Take(1)[0]}");

    private static X509Certificate2 SelfSigned()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 made = new CertificateRequest("CN=shop", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));

        // Windows cannot serve TLS with a key that exists only in memory.
        return X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pkcs12), password: null);
    }
}
