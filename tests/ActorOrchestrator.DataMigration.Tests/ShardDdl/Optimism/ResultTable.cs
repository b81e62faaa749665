namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>Table 9.6 of the specification: what comes of DDLs. <see cref="LockPlay"/> says how to read it.</summary>
internal static class ResultTable
{
    public static ImmutableSortedDictionary<int, string> Rows { get; } = new Dictionary<int, string>
    {
        [1] = """
            8 tables ()
            each: ADD c1 INT => emits, remain 7 | emits, remain 6 | emits, remain 5 | emits, remain 4
            | emits, remain 3 | emits, remain 2 | emits, remain 1 | emits, remain 0
            t1 again => emits, synced
            """,
        [2] = """
            2 tables (c1 INT)
            t1: ADD c2 INT, ADD c3 INT => emits
            t2: ADD c2 INT => emits, un-ready t2
            t2: ADD c3 INT => emits, synced
            """,
        [3] = """
            8 tables (c3 INT)
            each: DROP c3 => [], remain 1 | [], remain 2 | [], remain 3 | [], remain 4
            | [], remain 5 | [], remain 6 | [], remain 7 | emits, remain 0, cols c3
            """,
        [4] = """
            2 tables (c1 INT, c2 INT)
            each: DROP c2, DROP c1 => [], cols c2 c1 | emits, cols c2 c1
            """,
        [5] = """
            2 tables (c1 INT, UNIQUE u(c1))
            each: DROP INDEX u => emits | emits, synced
            """,
        [6] = """
            2 tables (a INT)
            each: ADD UNIQUE u(a) => [] | emits, synced
            """,
        [7] = """
            2 tables (c1 INT NULL DEFAULT 1234)
            each: MODIFY c1 INT NOT NULL DEFAULT 1234 => [] | emits
            each: MODIFY c1 INT NULL DEFAULT 1234 => emits | emits, synced
            """,
        [8] = """
            2 tables (c1 INT)
            each: MODIFY c1 BIGINT => emits | emits
            each: MODIFY c1 INT => [] | emits, synced
            """,
        [9] = """
            3 tables (a INT)
            each: RENAME COLUMN a TO b => skip | skip | emits, redirects t1 t2, synced
            """,
        [10] = """
            1 tables ()
            t2 from (): ADD c1 INT => emits, un-ready t1
            """,
        [11] = """
            2 tables ()
            t1: ADD c1 TEXT => emits
            t1: DROP c1 => emits, cols c1, synced
            """,
        [12] = """
            2 tables ()
            t1: ADD c1 TEXT, ADD c2 INT => emits
            t1: DROP c2 => emits, cols c2
            t1: DROP c1 => emits, cols c1, synced
            """,
        [13] = """
            2 tables ()
            t1: ADD c1 TEXT => emits
            t2: ADD c1 DATETIME, ADD c2 INT => detected
            """,
        [14] = """
            2 tables ()
            t1: ADD c1 TEXT => emits
            t2: ADD c1 DATETIME, ADD c2 INT => detected
            t1: DROP c1 => emits, synced
            t2 again => emits
            """,
        [15] = """
            2 tables ()
            t1: ADD c1 TEXT => emits
            t2: ADD c1 DATETIME, ADD c2 INT => detected
            t2: ADD c1 TEXT => emits, synced
            """,
        [16] = """
            2 tables (c1 TEXT)
            t1: ADD c2 TEXT => emits
            t2: ADD c2 DATETIME, ADD c3 INT => detected
            t2: ADD c3 INT => emits, remain 2
            t1: ADD c3 INT => emits
            t2: ADD c2 TEXT => emits, synced
            """,
        [17] = """
            2 tables (c1 INT)
            each: ADD c2 INT, DROP c1 => [ADD c2 INT], remain 2 | emits, cols c1, synced
            """,
        [19] = """
            2 tables ()
            t1: ADD c1 VARCHAR(4) => emits
            t2: ADD c1 VARCHAR(5) => [ADD c1 VARCHAR(5); MODIFY COLUMN c1 VARCHAR(5) CHARACTER SET utf8mb4]
            2 tables ()
            t1: ADD c1 VARCHAR(5) => emits
            t2: ADD c1 VARCHAR(4) => [ADD c1 VARCHAR(4); MODIFY COLUMN c1 VARCHAR(5) CHARACTER SET utf8mb4]
            """,
        [20] = """
            2 tables (b INT, c INT)
            t1: DROP c, DROP b => []
            t2: DROP b => emits
            t1 done
            t2 done
            t1: ADD b INT => emits
            t1: ADD c INT => 5105
            t2: DROP c => emits
            t1: ADD c INT => 5105
            t2 done
            t1: ADD c INT => emits
            """,
        [21] = """
            2 tables (c INT)
            t1: DROP c, ADD c INT => 5105
            """,
        [22] = """
            2 tables (c1 INT, UNIQUE i(c1))
            t1: DROP INDEX i => emits
            t2 from (c1 INT): ADD INDEX n(c1) => []
            t1: ADD INDEX n(c1) => emits, synced
            """,
        [23] = """
            2 tables (a INT)
            t1: RENAME COLUMN a TO b => skip
            t2: ADD b INT => emits
            t2: DROP a => [], cols a
            """,
        [24] = """
            2 tables (a INT)
            t1: RENAME COLUMN a TO b => skip
            t2: RENAME COLUMN a TO c => detected
            """,
        [25] = """
            2 tables ()
            each: ADD c INT NOT NULL => skip | emits, redirects t1
            """,
        [26] = """
            2 tables (a INT, d DECIMAL(10,2))
            each: MODIFY a VARCHAR(10) => skip | emits, redirects t1
            2 tables (a INT, d DECIMAL(10,2))
            each: MODIFY d DECIMAL(12,2) => skip | emits, redirects t1
            """,
        [27] = """
            2 tables ()
            t1: ADD c INT DEFAULT 0 => emits
            t2: ADD c INT DEFAULT -1 => detected
            t2: ADD c INT DEFAULT 0 => emits, synced
            """,
        [28] = """
            2 tables ()
            t1: ADD c INT => emits
            t2: ADD c INT DEFAULT 5 => [ADD c INT DEFAULT 5; MODIFY COLUMN c INT DEFAULT 5], un-ready t1
            """,
        [29] = """
            2 tables ()
            t1: ADD c INT => emits
            t2: ADD c INT UNSIGNED => detected
            t2: ADD c BIGINT => [ADD c BIGINT; MODIFY COLUMN c BIGINT]
            """,
        [30] = """
            2 tables ()
            t1: ADD x INT, ADD y INT => emits
            t2: ADD y INT, ADD x INT => emits, synced
            """,
        [31] = """
            2 tables (e ENUM('a','b'))
            t1: MODIFY e ENUM('a','b','c') => emits
            t2: MODIFY e ENUM('b','a') => skip
            """,
        [32] = """
            2 tables (a INT)
            t1: ADD INDEX i1(a) => []
            t2: ADD INDEX i2(a) => []
            t1: ADD INDEX i2(a) => emits
            """,
        [33] = """
            2 tables (c INT NOT NULL)
            each: DROP c => skip | emits, redirects t1, cols c
            """,
        [34] = """
            2 tables ()
            t1: ADD c INT => emits
            t2: ADD c INT NOT NULL DEFAULT 0 => [ADD c INT NOT NULL DEFAULT 0; MODIFY COLUMN c INT DEFAULT 0]
            """,
        [35] = """
            2 tables (a INT, z INT)
            t1: RENAME COLUMN a TO b => skip
            t2: ADD y INT => emits
            t2: RENAME COLUMN a TO b => emits, redirects t1, un-ready t1
            """,
        [36] = """
            2 tables (a INT)
            t1: ADD UNIQUE u(a) => []
            t2: ADD INDEX u(a) => emits, un-ready t1
            """,
        [37] = """
            2 tables (a INT DEFAULT 1)
            each: ALTER a SET DEFAULT 2 => skip | emits, redirects t1
            2 tables (a INT DEFAULT 1)
            each: ALTER a DROP DEFAULT => [] | emits
            """,
        [38] = """
            3 tables (a INT)
            t1: DROP a => []
            t2: DROP a => []
            t2: ADD a INT => 5105
            t3: DROP a => emits
            """,
        [39] = """
            1 tables (a INT)
            t1: RENAME COLUMN a TO b => emits
            t1: DROP b => emits
            """,
        [40] = """
            2 tables (a INT)
            t1: MODIFY a INT => emits, synced
            """,
    }.ToImmutableSortedDictionary();
}
