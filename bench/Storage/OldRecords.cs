using Actors.Bench.SignUps;

namespace Actors.Bench.Storage;

/// <summary>
/// Compares the lists of the modules other than check-in in two installations with the sample data. One also has
/// 100,000 finished records in each of the tables that grow with time.
/// </summary>
internal static class OldRecords
{
    private const int Count = 100_000;
    private const int Rounds = 5;

    /// <summary>One record every ten seconds until two days ago, so that retention deletes none.</summary>
    private const string Past = "(@now - 1728000000000 - i * 100000000)";

    private const string PastDay = "(@now / 864000000000 + 719162 - 2 - i / 1000)";

    private static readonly string[] s_paths =
    [
        "/api/print/desk/counts",
        "/api/print/desk/files",
        "/api/print/members",
        "/api/print/terminals",
        "/api/print/guests",
        "/api/print/statistics",
        "/api/meetings",
        "/api/meetings?upcoming=true",
        "/api/meetings?running=true",
        "/api/meetings?search=lovelace",
        "/api/meetings/waiting",
        "/api/push/messages",
        "/api/push/messages?search=lovelace",
        "/api/push/upcoming",
        "/api/push/users",
        "/api/push/topics",
        "/api/push/services",
        "/api/groups",
        "/api/permits",
        "/api/permits?status=valid",
        "/api/permits?status=expiring",
        "/api/permits?search=lovelace",
        "/api/permits/overview",
        "/api/permits/checks",
        "/api/permits/imports",
        "/api/permits/reminders",
        "/api/alerts",
        "/api/audit",
        "/api/status",
    ];

    public static async Task RunAsync()
    {
        Environment.SetEnvironmentVariable("DOTNET_TieredCompilation", "0");
        await using var young = await SignUpSite.StartAsync();
        await using var old = await SignUpSite.StartAsync();
        await Task.WhenAll(AddSamplesAsync(young), AddSamplesAsync(old));
        var folder = Directory.CreateTempSubdirectory("actors-old-").FullName;
        await old.SaveDataAsync(folder);
        AddHistory(folder);
        await old.LoadDataAsync(folder);
        Directory.Delete(folder, recursive: true);

        Console.WriteLine($"{"Median CPU time in ms", -40} {"young", 7} {"old", 7}");
        foreach (var path in s_paths)
        {
            var times = await Task.WhenAll(MeasureAsync(young, path), MeasureAsync(old, path));
            Console.WriteLine($"{path, -40} {times[0], 7:0} {times[1], 7:0}");
        }
    }

    private static Task<JsonElement> AddSamplesAsync(SignUpSite site) =>
        site.SendAsync(HttpMethod.Put, "/api/sample-data", new { });

    private static async Task<double?> MeasureAsync(SignUpSite site, string path)
    {
        var times = new List<double?>();
        while (times.Count <= Rounds)
        {
            times.Add(await site.MeasureGetAsync(path));
        }

        // The first round compiles the code.
        return times.Skip(1).Order().ElementAt(Rounds / 2);
    }

    private static void AddHistory(string folder)
    {
        using var database = new SqliteFile(folder);
        database.Execute(
            """
            INSERT INTO print_fact (id, file, terminal, at, sheets)
            VALUES (randomblob(16), randomblob(16), 'old', 0, 2);
            INSERT INTO permit_lookup (at, number, valid, client) VALUES (@now, 1, TRUE, 'old')
            """
        );
        Add(
            "print_fact",
            new()
            {
                ["place"] = "NULL",
                ["id"] = "randomblob(16)",
                ["file"] = "randomblob(16)",
                ["at"] = Past,
            }
        );
        Add(
            "meeting",
            new()
            {
                ["number"] = "NULL",
                ["id"] = "printf('%08x-0000-4000-8000-000000000000', i)",
                ["created"] = Past,
                ["starts"] = Past,
                ["ends"] = Past,
                ["closed"] = Past,
            }
        );
        Add(
            "push_message",
            new()
            {
                ["id"] = "'old-' || i",
                ["reference"] = "'old-' || i",
                ["created"] = Past,
                ["due"] = Past,
                ["done"] = "TRUE",
                ["started"] = "TRUE",
                ["series"] = "NULL",
            }
        );
        Add(
            "permit_case",
            new()
            {
                ["key"] = "'old-' || i",
                ["permit_number"] = "1000000 + i",
                ["saved_at"] = Past,
                ["next_look"] = "NULL",
                ["starts"] = $"{PastDay} - 30",
                ["ends"] = PastDay,
            }
        );
        Add("permit_lookup", new() { ["place"] = "NULL", ["at"] = Past });
        Add("audit_event", new() { ["id"] = "model.id - i" });

        void Add(string table, Dictionary<string, string> changes)
        {
            database.AddCopies(table, Count, changes);
            if (database.Count(table) <= Count)
            {
                throw new InvalidOperationException($"The sample data has no row in {table}.");
            }
        }
    }
}
