namespace Actors.Migrations.Tests.Steps;

public sealed class NotificationStepsTests
{
    private const int Summary = 2;
    private const int TimeOfDay = 64;
    private const int Unrecorded = 256;

    [Fact]
    public void Expiry_OnlyInTheContent_IsCopiedToItsColumn()
    {
        using var database = new OldDatabase("3.0/220-notifications-expiry");
        AddMessage(database, "a", """{"validTo":"2027-01-08T13:00:00+01:00"}""", OldDatabase.Now);
        AddMessage(database, "b", "{}", OldDatabase.Now);
        AddMessage(database, "damaged", "{", OldDatabase.Now);

        database.RunStep();

        var rows = database.Data.Query("SELECT valid_to FROM push_message ORDER BY id");
        Assert.Equal([OldDatabase.Now, null, null], rows.Select(row => row.Get<DateTimeOffset?>("valid_to")));
    }

    [Fact]
    public void Topic_OnlyInTheContent_IsCopiedToItsColumn()
    {
        using var database = new OldDatabase("3.0/741-notifications-topics");
        AddMessage(database, "a", """{"topic":"permit-42"}""", OldDatabase.Now);
        AddMessage(database, "b", "{}", OldDatabase.Now);
        AddMessage(database, "damaged", "{", OldDatabase.Now);

        database.RunStep();

        var rows = database.Data.Query("SELECT id FROM push_message WHERE topic = 'permit-42'");
        Assert.Equal("a", Assert.Single(rows).Get<string>("id"));
    }

    /// <param name="series">Weekly dates, each as its summary, its hour in Paris, and its edit or 0 for none.</param>
    [Theory]
    [InlineData("Bin 18 0, Easter 18 1, Bin 18 0", new[] { 0, Summary, 0 })]
    [InlineData("Easter 18 1, Bin 18 0, Bin 9 2", new[] { Summary, 0, TimeOfDay })]
    [InlineData("Easter 18 1, Easter 18 2, Bin 18 0", new[] { Summary, Summary, 0 })]
    [InlineData("Bin 18 0, Grey 19 1, Grey 19 1, Easter 19 2", new[] { 0, 0, 0, Summary })]
    [InlineData("Bin 18 0, Easter 19 1, Bin 19 1", new[] { 0, Summary, 0 })]
    public void Exceptions_OfEditedDates_AreThePartsThatDifferFromTheirPeers(string series, int[] expected)
    {
        using var database = new OldDatabase("3.0/221-notifications-exceptions");
        var paris = TimeZoneInfo.FindSystemTimeZoneById("Europe/Paris");
        foreach (var (week, date) in series.Split(", ").Index())
        {
            // The clocks change between the second and the third date.
            var words = date.Split(' ');
            var local = new DateTime(2027, 3, 17).AddDays(7 * week).AddHours(ParseNumber(words[1]));
            var due = new DateTimeOffset(local, paris.GetUtcOffset(local));
            AddMessage(database, $"{week}", $$"""{"summary":"{{words[0]}}"}""", due);
            database.Data.Execute(
                "UPDATE push_message SET edited_at = nullif(@edit, 0) WHERE id = @id",
                new { id = $"{week}", edit = ParseNumber(words[2]) }
            );
        }

        database.Data.Execute(
            $"""
            UPDATE push_message SET series = 'bins', time_zone = 'Europe/Paris';
            UPDATE push_message SET own_parts = {Unrecorded} WHERE edited_at IS NOT NULL
            """
        );

        database.RunStep();

        var rows = database.Data.Query("SELECT own_parts FROM push_message ORDER BY id");
        Assert.Equal(expected, rows.Select(row => row.Get<int>("own_parts")));

        static int ParseNumber(string text) => int.Parse(text, CultureInfo.InvariantCulture);
    }

    private static void AddMessage(OldDatabase database, string id, string content, DateTimeOffset due) =>
        database.Data.Insert(
            "push_message",
            "id, fingerprint, content, created, due, total, told, done",
            [
                [id, Array.Empty<byte>(), Encoding.UTF8.GetBytes(content), due, due, 0, 0, false],
            ]
        );
}
