using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Changes;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Changes;

/// <summary>Goal: each word of a filter names its part of an ALTER TABLE, and no other. Method: a table of parts.
/// </summary>
public sealed class PartKindsTests
{
    private const string Table = """
        CREATE TABLE t (
          id INT AUTO_INCREMENT PRIMARY KEY, n INT, d DECIMAL(9, 2), s VARCHAR(9), UNIQUE u (s), KEY k (n)
        ) CHARSET latin1 COLLATE latin1_bin
        """;

    [Theory]
    [InlineData("ADD w INT", "")]
    [InlineData("MODIFY n BIGINT", "")]
    [InlineData("MODIFY s VARCHAR(20)", "")]
    [InlineData("DROP d", "drop column")]
    [InlineData("RENAME COLUMN n TO m", "rename column")]
    [InlineData("CHANGE n m TINYINT", "rename column,value range decrease")]
    [InlineData("MODIFY n INT UNSIGNED", "value range decrease")]
    [InlineData("MODIFY s VARCHAR(8)", "value range decrease")]
    [InlineData("MODIFY d DECIMAL(9, 1)", "precision decrease")]
    [InlineData("MODIFY n TEXT", "modify column")]
    [InlineData("MODIFY n INT AFTER s", "modify columns order")]
    [InlineData("MODIFY n INT FIRST", "modify columns order")]
    [InlineData("MODIFY id INT NOT NULL", "remove auto increment")]
    [InlineData("ALTER n SET DEFAULT 1", "modify default value")]
    [InlineData("MODIFY s VARCHAR(9) COLLATE latin1_german1_ci", "modify collation")]
    [InlineData("CHARSET utf8mb4", "modify charset,modify collation")]
    [InlineData("ADD UNIQUE (d)", "modify constraint")]
    [InlineData("DROP PRIMARY KEY", "drop primary key")]
    [InlineData("DROP KEY u", "drop unique key")]
    [InlineData("RENAME KEY k TO l", "rename index")]
    [InlineData("ADD FOREIGN KEY (n) REFERENCES p (id)", "add foreign key")]
    [InlineData("DROP FOREIGN KEY f", "drop foreign key")]
    [InlineData("ADD PARTITION (PARTITION p VALUES IN (1))", "add table partition")]
    [InlineData("DROP PARTITION p", "drop table partition")]
    [InlineData("TRUNCATE PARTITION p", "truncate table partition")]
    [InlineData("COALESCE PARTITION 2", "coalesce table partition")]
    public void A_part_has_its_words(string part, string words)
    {
        TableSchema table = ((CreateTable)new WrittenDdl(Table, "d").Read()[0]).Schema;

        EventKinds kinds = new WrittenDdl($"ALTER TABLE t {part}", "d").Read()
            .Aggregate(EventKinds.None, (all, one) => all | PartKinds.Of(one, table));

        Assert.Equal(EventWords.Read(words.Split(',')), kinds);
    }
}
