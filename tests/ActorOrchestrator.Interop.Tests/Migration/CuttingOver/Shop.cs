using System.Globalization;
using ActorOrchestrator.Cli.LocalServers;
using MySqlConnector;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>A schema with cascades, checks, triggers, views and routines, and an application that uses them.</summary>
internal static class Shop
{
    public const string Schema = """
        CREATE DATABASE shop; USE shop;
        CREATE USER app IDENTIFIED BY 'app'; GRANT ALL ON shop.* TO app;
        CREATE TABLE customers (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(20), spent INT NOT NULL DEFAULT 0);
        CREATE TABLE orders (id INT AUTO_INCREMENT PRIMARY KEY, customer INT NOT NULL,
            FOREIGN KEY (customer) REFERENCES customers (id) ON DELETE CASCADE ON UPDATE CASCADE);
        CREATE TABLE items (`order` INT, line INT, cents INT, PRIMARY KEY (`order`, line),
            CONSTRAINT paid CHECK (cents > 0), FOREIGN KEY (`order`) REFERENCES orders (id) ON DELETE CASCADE);
        CREATE TABLE reviews (id INT AUTO_INCREMENT PRIMARY KEY, customer INT,
            FOREIGN KEY (customer) REFERENCES customers (id) ON DELETE SET NULL);
        CREATE TABLE audit (what VARCHAR(40));
        CREATE FUNCTION taxed(cents INT) RETURNS INT DETERMINISTIC RETURN cents * 119 DIV 100;
        CREATE VIEW totals AS SELECT `order`, taxed(SUM(cents)) total FROM items GROUP BY `order`;
        CREATE VIEW best AS SELECT MAX(total) total FROM totals;
        CREATE TRIGGER spend AFTER INSERT ON items FOR EACH ROW UPDATE customers SET spent = spent + NEW.cents
            WHERE id = (SELECT customer FROM orders WHERE id = NEW.`order`);
        CREATE TRIGGER second BEFORE INSERT ON customers FOR EACH ROW SET NEW.name = CONCAT(NEW.name, '2');
        CREATE TRIGGER first BEFORE INSERT ON customers FOR EACH ROW PRECEDES second
            SET NEW.name = CONCAT(NEW.name, '1');
        CREATE TRIGGER gone AFTER DELETE ON customers FOR EACH ROW INSERT audit VALUES (CONCAT('gone; ', OLD.name));
        CREATE EVENT tidy ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DO DELETE FROM audit;
        CREATE PROCEDURE buy(who INT, cents INT) SQL SECURITY INVOKER BEGIN
            INSERT orders (customer) VALUES (who);
            INSERT items VALUES (LAST_INSERT_ID(), 1, cents), (LAST_INSERT_ID(), 2, 1);
            INSERT reviews (customer) VALUES (who);
        END
        """;

    /// <summary>Uses every object, and the counters.</summary>
    public const string Day = """
        USE shop; INSERT customers (name) VALUES ('ä'); SET @new = LAST_INSERT_ID(); CALL buy(@new, 70000);
        DELETE FROM customers WHERE spent > 0 ORDER BY id LIMIT 1; INSERT IGNORE items SELECT MAX(id), 3, 0 FROM orders
        """;

    private static readonly string[] Shown = ["customers", "orders", "items", "reviews", "audit", "totals", "best"];

    public static async Task<string> ShowAsync(LocalServer server)
    {
        List<string> lines = [];
        foreach (string name in Shown)
        {
            lines.AddRange((await server.QueryAsync($"SELECT * FROM shop.{name}"))
                .Select(row => $"{name} {string.Join(',', row)}").Order(StringComparer.Ordinal));
        }

        lines.Add($"{await server.ScalarAsync("SELECT STARTS FROM information_schema.EVENTS")}");
        return string.Join('\n', lines);
    }

    /// <summary>Buys and leaves until the server is read-only.</summary>
    public static async Task RunAsync(LocalServer server, CancellationToken stop)
    {
        var login = new MySqlConnectionStringBuilder(server.ConnectionString) { UserID = "app", Password = "app" };
        await using var connection = new MySqlConnection(login.ConnectionString);
        await connection.OpenAsync(stop);
        var random = new Random(1);
        for (int turn = 1; !stop.IsCancellationRequested; turn++)
        {
            // The last customer often leaves at once, so that the counters are ahead of the rows.
            using var command = new MySqlCommand(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"USE shop; INSERT customers (name) VALUES ('c{turn}'); CALL buy(LAST_INSERT_ID(), {turn}); "
                    + $"BEGIN; INSERT customers (name) VALUES ('never'); ROLLBACK; "
                    + $"DELETE FROM customers WHERE id = {random.Next(turn * 3)}"),
                connection);
            try
            {
                await command.ExecuteNonQueryAsync(CancellationToken.None);
            }
            catch (MySqlException closed) when (closed.ErrorCode is MySqlErrorCode.OptionPreventsStatement)
            {
                return;
            }

            await RealTime.DelayAsync(TimeSpan.FromMilliseconds(50));
        }
    }
}
