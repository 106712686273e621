namespace Actors.Printing.Tests.Api;

/// <summary>Corrects a list at random, and imports it again and again with the suggested answers.</summary>
public sealed class MemberCorrectionPropertyTests
{
    private const int Rounds = 12;
    private const string Header = "Name;Member number;Student number;Category;Expiry date;Monthly limit;Daily limit";

    private static readonly string[] s_nameFormats = ["Anna #", "#, Anna", "Dr Anna Maria #", "# A."];
    private static readonly string[] s_particles = ["", "", "van der ", "de la "];
    private static readonly string[] s_groups = ["", "Adults", "Children"];
    private static readonly string[] s_lastDays = ["", "2091-06-30", "2092-12-31"];
    private static readonly string[] s_limits = ["", "0", "20", "50"];

    private static readonly string[] s_fields =
    [
        "surname",
        "unionNumber",
        "studentNumber",
        "groupName",
        "lastDay",
        "monthlySheets",
        "dailySheets",
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Import_AfterRandomCorrections_EqualsTheFile_AndItsUndoRestoresTheList(int seed)
    {
        await using var api = new ApiFactory();
        using var staff = api.CreateClientWithToken();
        var random = new Random(seed);
        var people = Enumerable.Range(0, 16).Select(index => CreatePerson(random, index)).ToList();
        await ImportAsync(staff, people);

        for (var round = 0; round < Rounds; round++)
        {
            var before = await ListAsync(staff, ["id", .. s_fields]);
            var corrected = people.ConvertAll(person => Correct(random, person));
            SwapStudentNumbers(random, people, corrected);
            corrected.Add(CreatePerson(random, corrected.Count));

            var id = await ImportAsync(staff, corrected);

            var expected = corrected.Select(person => person.ToListed()).Order(StringComparer.Ordinal);
            Assert.Equal(expected, await ListAsync(staff, s_fields));
            Assert.Null(await ImportAsync(staff, corrected));
            if (random.Next(2) == 0)
            {
                people = corrected;
                continue;
            }

            var path = $"/api/print/member-imports/{id}/undo";
            using var undone = await staff.PostAsync(path.ToUri(), content: null, Cancellation);
            Assert.Equal(before, await ListAsync(staff, ["id", .. s_fields]));
        }
    }

    private static string Pick(Random random, string[] values) => values[random.Next(values.Length)];

    private static Row CreatePerson(Random random, int index) =>
        new(
            $"{Pick(random, s_particles)}M{random.GetString("abcdefghijklmnopqrstuvwxyz", length: 6)}",
            Pick(random, s_nameFormats),
            $"{100 + index}00",
            $"S{100 + index}",
            Pick(random, s_groups),
            Pick(random, s_lastDays),
            Pick(random, s_limits),
            Pick(random, s_limits)
        );

    private static Row Correct(Random random, Row person)
    {
        if (person.IsAbsent)
        {
            return person with { IsAbsent = false };
        }

        return random.Next(12) switch
        {
            0 => person with { Surname = $"{person.Surname}e" },
            1 => person with { NameFormat = Pick(random, s_nameFormats) },
            2 => person with { Number = $"{person.Number[..^1]}{random.Next(10)}" },
            3 or 4 => person with { Student = person.Student is "" ? $"S{random.Next(1_000, int.MaxValue)}" : "" },
            5 => person with { Group = Pick(random, s_groups) },
            6 => person with { LastDay = Pick(random, s_lastDays) },
            7 => person with { Monthly = Pick(random, s_limits) },
            8 => person with { Daily = Pick(random, s_limits) },
            9 => person with { IsAbsent = true },
            _ => person,
        };
    }

    /// <summary>Only rows without another correction swap, because nothing would identify one with two new numbers.</summary>
    private static void SwapStudentNumbers(Random random, List<Row> before, List<Row> people)
    {
        int[] unchanged = [.. Enumerable.Range(0, people.Count).Where(index => people[index] == before[index])];
        random.Shuffle(unchanged);
        if (unchanged is [var first, var second, ..])
        {
            people[first] = before[first] with { Student = before[second].Student };
            people[second] = before[second] with { Student = before[first].Student };
        }
    }

    /// <returns>The import's ID, or null if it changed nothing.</returns>
    private static async Task<string?> ImportAsync(HttpClient staff, List<Row> people)
    {
        var lines = people.Where(person => !person.IsAbsent).Select(person => person.ToLine());
        using var file = new StringContent(string.Join('\n', lines.Prepend(Header)));
        using var response = await staff.PostAsync(
            "/api/print/members/import?suggestions=true&answers=absent:block".ToUri(),
            file,
            Cancellation
        );
        var report = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, report.ToJsonString());
        Assert.Equal("[]", report["refused"]!.ToJsonString());
        return (string?)report["id"];
    }

    private static async Task<List<string>> ListAsync(HttpClient staff, string[] fields)
    {
        using var response = await staff.GetAsync("/api/print/members?limit=100".ToUri(), Cancellation);
        var members = (await response.ReadJsonAsync())["items"]!.AsArray();
        var lines = members.Select(member => string.Join(';', fields.Select(field => $"{member![field]}")));
        return [.. lines.Order(StringComparer.Ordinal)];
    }

    /// <param name="NameFormat">The cell of the name, with # in place of the surname.</param>
    private sealed record Row(
        string Surname,
        string NameFormat,
        string Number,
        string Student,
        string Group,
        string LastDay,
        string Monthly,
        string Daily
    )
    {
        public bool IsAbsent { get; init; }

        private string Name => NameFormat.Replace("#", Surname, StringComparison.Ordinal);

        public string ToLine() => $"{Name};{Number};{Student};{Group};{LastDay};{Monthly};{Daily}";

        public string ToListed() =>
            $"{Surname.ToUpperInvariant()};{Number};{Student};{Group};{LastDay};{(IsAbsent ? "0" : Monthly)};{Daily}";
    }
}
