namespace ActorOrchestrator.DataMigration.Tests.Schemas.Ddl;

/// <summary>
/// Goal: statements of a log are read, one for each specification, and equal ones have equal texts.
/// Method: a statement and its normal forms; the normal form reads as itself.
/// </summary>
public sealed class DdlParserTests
{
    [Theory]
    [InlineData("alter table T add column C int", "ALTER TABLE `db`.`T` ADD COLUMN `c` INT")]
    [InlineData("ALTER TABLE x.t ADD c INTEGER(11) NULL DEFAULT NULL COMMENT 'x' AFTER b",
        "ALTER TABLE `x`.`t` ADD COLUMN `c` INT")]
    [InlineData("ALTER TABLE t ADD (a INT, b DEC), ALGORITHM=INPLACE, LOCK=NONE",
        "ALTER TABLE `db`.`t` ADD COLUMN `a` INT", "ALTER TABLE `db`.`t` ADD COLUMN `b` DECIMAL(10,0)")]
    [InlineData("ALTER TABLE t ADD a TINYINT(1) UNSIGNED NOT NULL DEFAULT '01.50' UNIQUE KEY FIRST",
        "ALTER TABLE `db`.`t` ADD COLUMN `a` TINYINT UNSIGNED NOT NULL DEFAULT 2 UNIQUE")]
    [InlineData("ALTER TABLE t ADD a DATETIME(3) DEFAULT now(3) ON UPDATE CURRENT_TIMESTAMP(3)",
        "ALTER TABLE `db`.`t` ADD COLUMN `a` DATETIME(3) DEFAULT CURRENT_TIMESTAMP(3) ON UPDATE CURRENT_TIMESTAMP(3)")]
    [InlineData("ALTER TABLE t ADD a VARCHAR(5) CHARACTER SET UTF8MB3 COLLATE utf8mb3_bin DEFAULT \"it's\"",
        "ALTER TABLE `db`.`t` ADD COLUMN `a` VARCHAR(5) CHARACTER SET utf8 COLLATE utf8_bin DEFAULT 'it''s'")]
    [InlineData("ALTER TABLE t ADD a INT GENERATED ALWAYS AS ( `B`*2 + F( c ,1) ) STORED",
        "ALTER TABLE `db`.`t` ADD COLUMN `a` INT AS (b * 2 + f(c, 1)) STORED")]
    [InlineData("ALTER TABLE t ADD a BIT(4) DEFAULT b'101', ADD e ENUM('x','y') DEFAULT 'x'",
        "ALTER TABLE `db`.`t` ADD COLUMN `a` BIT(4) DEFAULT 5",
        "ALTER TABLE `db`.`t` ADD COLUMN `e` ENUM('x','y') DEFAULT 'x'")]
    [InlineData("ALTER TABLE t DROP a, DROP COLUMN IF EXISTS b",
        "ALTER TABLE `db`.`t` DROP COLUMN `a`", "ALTER TABLE `db`.`t` DROP COLUMN `b`")]
    [InlineData("ALTER TABLE t MODIFY a BIGINT", "ALTER TABLE `db`.`t` MODIFY COLUMN `a` BIGINT")]
    [InlineData("ALTER TABLE t CHANGE a a BIGINT", "ALTER TABLE `db`.`t` MODIFY COLUMN `a` BIGINT")]
    [InlineData("ALTER TABLE t CHANGE COLUMN a b BIGINT", "ALTER TABLE `db`.`t` CHANGE COLUMN `a` `b` BIGINT")]
    [InlineData("ALTER TABLE t RENAME COLUMN a TO b", "ALTER TABLE `db`.`t` RENAME COLUMN `a` TO `b`")]
    [InlineData("ALTER TABLE t ALTER a SET DEFAULT -1, ALTER COLUMN a DROP DEFAULT",
        "ALTER TABLE `db`.`t` ALTER COLUMN `a` SET DEFAULT '-1'", "ALTER TABLE `db`.`t` ALTER COLUMN `a` DROP DEFAULT")]
    [InlineData("ALTER TABLE t ADD INDEX (a), ADD KEY k (a(3), b DESC) USING BTREE, ADD CONSTRAINT u UNIQUE (a)",

        "ALTER TABLE `db`.`t` ADD KEY (`a`)",
        "ALTER TABLE `db`.`t` ADD KEY `k` (`a`(3),`b`)",
        "ALTER TABLE `db`.`t` ADD UNIQUE KEY `u` (`a`)")]
    [InlineData("ALTER TABLE t DROP PRIMARY KEY, ADD PRIMARY KEY (a, b), DROP KEY i, RENAME INDEX i TO j",
        "ALTER TABLE `db`.`t` DROP PRIMARY KEY", "ALTER TABLE `db`.`t` ADD PRIMARY KEY (`a`,`b`)",
        "ALTER TABLE `db`.`t` DROP INDEX `i`", "ALTER TABLE `db`.`t` RENAME INDEX `i` TO `j`")]
    [InlineData("CREATE UNIQUE INDEX i ON t (a)", "ALTER TABLE `db`.`t` ADD UNIQUE KEY `i` (`a`)")]
    [InlineData("CREATE INDEX i USING BTREE ON t (a) ALGORITHM=INPLACE", "ALTER TABLE `db`.`t` ADD KEY `i` (`a`)")]
    [InlineData("DROP INDEX i ON t LOCK=NONE", "ALTER TABLE `db`.`t` DROP INDEX `i`")]
    [InlineData("ALTER TABLE t DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin",
        "ALTER TABLE `db`.`t` DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin")]
    [InlineData("ALTER TABLE t CONVERT TO CHARACTER SET latin1",
        "ALTER TABLE `db`.`t` CONVERT TO CHARACTER SET latin1")]
    [InlineData("ALTER TABLE t COMMENT 'only for people', ENGINE=InnoDB ROW_FORMAT=DYNAMIC")]
    [InlineData("ALTER TABLE t ADD FOREIGN KEY (a) REFERENCES u (b) ON DELETE CASCADE, DROP FOREIGN KEY f")]
    [InlineData("ALTER TABLE t DISABLE KEYS, ORDER BY a, b DESC, ALTER INDEX i INVISIBLE, ALTER COLUMN a SET VISIBLE")]
    [InlineData("ALTER TABLE t REORGANIZE PARTITION p, q INTO (PARTITION r VALUES LESS THAN (5))")]
    [InlineData("ALTER TABLE t DROP CONSTRAINT u", "ALTER TABLE `db`.`t` DROP CONSTRAINT `u`")]
    [InlineData("ALTER ONLINE TABLE t WAIT 5 ADD c TEXT(100), ADD d CHAR(5) BINARY, ADD e BLOB(70000)",
        "ALTER TABLE `db`.`t` ADD COLUMN `c` TEXT(100)", "ALTER TABLE `db`.`t` ADD COLUMN `d` CHAR(5) BINARY",
        "ALTER TABLE `db`.`t` ADD COLUMN `e` MEDIUMBLOB")]
    [InlineData("CREATE OR REPLACE TABLE t (a INT)", "DROP TABLE `db`.`t`", "CREATE TABLE `db`.`t` (`a` INT)")]
    [InlineData("CREATE TABLE t (a INT) START TRANSACTION", "CREATE TABLE `db`.`t` (`a` INT)")]
    [InlineData("ALTER TABLE t ADD a INT /*!99999 NEVER */ /*!80023 INVISIBLE */ /*M!100301 COMPRESSED*/ /*T! TIDB */",
        "ALTER TABLE `db`.`t` ADD COLUMN `a` INT")]
    [InlineData("CREATE DATABASE x /*!40100 DEFAULT CHARACTER SET utf8mb4 */ /*!80016 DEFAULT ENCRYPTION='N' */",
        "CREATE DATABASE IF NOT EXISTS `x` CHARACTER SET utf8mb4")]
    [InlineData("ALTER TABLE t RENAME TO u", "RENAME TABLE `db`.`t` TO `db`.`u`")]
    [InlineData("RENAME TABLE a TO b, x.c TO x.d",
        "RENAME TABLE `db`.`a` TO `db`.`b`", "RENAME TABLE `x`.`c` TO `x`.`d`")]
    [InlineData("DROP TABLE IF EXISTS a, x.b CASCADE", "DROP TABLE `db`.`a`", "DROP TABLE `x`.`b`")]
    [InlineData("truncate t", "TRUNCATE TABLE `db`.`t`")]
    [InlineData("DELETE FROM `x`.`t` /* generated by server */", "TRUNCATE TABLE `x`.`t`")]
    [InlineData("CREATE TABLE IF NOT EXISTS t LIKE u;", "CREATE TABLE IF NOT EXISTS `db`.`t` LIKE `db`.`u`")]
    [InlineData("CREATE SCHEMA x CHARSET utf8", "CREATE DATABASE IF NOT EXISTS `x` CHARACTER SET utf8")]
    [InlineData("ALTER DATABASE COLLATE utf8_bin", "ALTER DATABASE `db` CHARACTER SET utf8 COLLATE utf8_bin")]
    [InlineData("DROP DATABASE x", "DROP DATABASE IF EXISTS `x`")]
    public void A_statement_has_one_normal_form_for_each_specification(string sql, params string[] normal)
    {
        string[] read = [.. DdlStatement.Parse(sql, "db").Select(one => one.ToSql(one.Table))];

        Assert.Equal(normal, read);
        Assert.Equal(normal, normal.SelectMany(one => DdlStatement.Parse(one)).Select(one => one.ToSql(one.Table)));
    }

    [Fact]
    public void What_a_server_shows_of_a_table_is_read()
    {
        const string Shown = """
            CREATE TABLE `orders` (
              `id` bigint(20) unsigned NOT NULL AUTO_INCREMENT COMMENT 'counts',
              `Name` varchar(64) COLLATE utf8_bin DEFAULT NULL, -- a comment
              `note` text CHARACTER SET latin1, # another
              `raw` varbinary(16) /* and one more */ DEFAULT NULL,
              `at` timestamp NOT NULL DEFAULT current_timestamp() ON UPDATE current_timestamp(),
              PRIMARY KEY (`id`),
              UNIQUE KEY `Name` (`Name`(10)) USING BTREE,
              KEY (`at`), KEY (`at`, `id`)
            ) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8 COLLATE=utf8_bin ROW_FORMAT=DYNAMIC COMMENT='x'
            /*!50100 PARTITION BY HASH (id) PARTITIONS 4 */
            """;

        Assert.Equal(
            "CREATE TABLE `o` (`id` BIGINT UNSIGNED NOT NULL AUTO_INCREMENT, `name` VARCHAR(64), "
            + "`note` TEXT CHARACTER SET latin1, `raw` VARBINARY(16), "
            + "`at` TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP, KEY `at` (`at`), "
            + "KEY `at_2` (`at`,`id`), UNIQUE KEY `name` (`name`(10)), PRIMARY KEY (`id`)) "
            + "DEFAULT CHARACTER SET utf8 COLLATE utf8_bin",
            TableSchema.Parse(Shown).ToSql("o"));
    }

    [Theory]
    [InlineData("ALTER TABLE t ADD c", "AO-DDL-5204  At character 20 the statement ends; expected: a type.")]
    [InlineData("ALTER TABLE t ADD c INT x",
        "AO-DDL-5204  At character 25 there is \"x\"; expected: the end of the statement.")]
    [InlineData("ALTER TABLE t ADD c INT DEFAULT 'x", "AO-DDL-5204  The quote at character 33 is not terminated.")]
    [InlineData("ALTER TABLE t ADD c VARCHAR",
        "AO-DDL-5204  At character 28 the statement ends; expected: ( and a length.")]
    [InlineData("",
        "AO-DDL-5204  At character 1 the statement ends; expected: CREATE, ALTER, DROP, RENAME or TRUNCATE.")]
    [InlineData("INSERT INTO t VALUES (1)",
        "AO-DDL-5203  INSERT changes rows, but the log must contain the rows themselves. Set binlog_format=ROW on the "
        + "source.")]
    [InlineData("DELETE FROM t WHERE a = 1",
        "AO-DDL-5203  DELETE changes rows, but the log must contain the rows themselves. Set binlog_format=ROW on the "
        + "source.")]
    [InlineData("GRANT ALL", "AO-DDL-5203  GRANT as a statement is not supported (character 1 of the statement).")]
    [InlineData("CREATE VIEW v AS SELECT 1",
        "AO-DDL-5203  CREATE VIEW is not supported (character 8 of the statement).")]
    [InlineData("ALTER TABLE t ADD c MONEY",
        "AO-DDL-5203  The type MONEY is not supported (character 21 of the statement).")]
    [InlineData("ALTER TABLE t DROP PARTITION p",
        "AO-DDL-5203  DROP PARTITION changes rows without logging them, and cannot be repeated here.")]
    [InlineData("CREATE TABLE t (a INT) AS SELECT 1",
        "AO-DDL-5203  CREATE TABLE with AS is not supported (character 24 of the statement).")]
    [InlineData("ALTER TABLE t ENABLE ALL",
        "AO-DDL-5203  ALTER TABLE with ENABLE is not supported (character 15 of the statement).")]
    [InlineData("CREATE TABLE t (KEY (a))", "AO-DDL-5205  The table `t` has no column.")]
    [InlineData("CREATE TABLE t (a INT, A INT)", "AO-DDL-5205  The table `t` has two columns `a`.")]
    [InlineData("CREATE TABLE t (a INT, KEY (b))", "AO-DDL-5205  The table `t`: there is no column `b`.")]
    public void What_is_wrong_is_said_with_its_place(string sql, string message) =>
        Assert.Equal(message, Assert.Throws<DdlException>(() => DdlStatement.Parse(sql)).Message);
}
