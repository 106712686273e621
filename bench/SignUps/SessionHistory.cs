using Actors.Bench.Tallying;

namespace Actors.Bench.SignUps;

/// <summary>
/// Compares a museum that has one week of slots with one that also has a year of past slots and tickets. Each has its
/// own process and database, and they take turns.
/// </summary>
internal sealed class SessionHistory(SignUpSite site)
{
    private const string Slug = "museum";
    private const string Route = $"/api/campaigns/{Slug}";
    private const int SlotsPerDay = 20;
    private const int PastDays = 250;
    private const int TicketsPerSlot = 20;
    private const int Rounds = 5;
    private const int PagesPerRound = 200;
    private const int SignUpsPerRound = 30;
    private const int DownloadsPerRound = 4;

    private Guid[] _upcoming = [];
    private string _reader = "";
    private int _filledSlots;
    private int _entryLimit = 100;

    public static async Task RunAsync()
    {
        // Otherwise, creating the past tickets would give one process better code, and recompiling would be measured.
        Environment.SetEnvironmentVariable("DOTNET_TieredCompilation", "0");
        await using var weekSite = await SignUpSite.StartAsync();
        await using var yearSite = await SignUpSite.StartAsync();
        var week = new SessionHistory(weekSite);
        var year = new SessionHistory(yearSite);
        await Task.WhenAll(week.CreateAsync(pastDays: 0), year.CreateAsync(PastDays));

        Console.WriteLine($"{"CPU time in ms", -20} {"one week", 9} {"with past", 9}");
        await CompareAsync("public page", week.MeasurePageAsync, year.MeasurePageAsync);
        await CompareAsync("sign-up", week.MeasureSignUpAsync, year.MeasureSignUpAsync);
        await CompareAsync("scanner's download", week.MeasureDownloadAsync, year.MeasureDownloadAsync);
    }

    private static async Task CompareAsync(string name, Func<Task<double>> measureWeek, Func<Task<double>> measureYear)
    {
        var rounds = new List<(double Week, double Year)>();
        while (rounds.Count < Rounds)
        {
            rounds.Add((await measureWeek(), await measureYear()));
        }

        var week = rounds.Select(round => round.Week).Order().ElementAt(Rounds / 2);
        var year = rounds.Select(round => round.Year).Order().ElementAt(Rounds / 2);

        // The median would hide work that is done once after each start.
        var first = rounds[0].Year / rounds[0].Week;
        Console.WriteLine(
            $"{name, -20} {week, 9:0.00} {year, 9:0.00}  {year / week:0.00} × (first round {first:0.00} ×)"
        );
    }

    private async Task CreateAsync(int pastDays)
    {
        await using var door = await TallyBenchFixture.CreateCampaignAsync(site.Api, Slug, readerCount: 1);
        _reader = door.Readers[0];
        _upcoming = await AddDaysAsync(daysFromNow: 3, days: 7);
        if (pastDays > 0)
        {
            await AddDaysAsync(daysFromNow: -pastDays - 2, pastDays);
        }

        await site.SendAsync(HttpMethod.Put, $"{Route}/sign-up", new { isPublished = true });
        await site.RestartAsync();
    }

    /// <summary>Adds slots with their tickets, and returns the IDs of the slots.</summary>
    private async Task<Guid[]> AddDaysAsync(int daysFromNow, int days)
    {
        var day = TimeProvider.System.GetUtcNow().AddDays(daysFromNow);
        var series = new
        {
            start = $"{day:yyyy-MM-dd}T09:00",
            end = $"{day:yyyy-MM-dd}T19:00",
            slotMinutes = 30,
            places = TicketsPerSlot + SignUpsPerRound,
            repeat = $"FREQ=DAILY;COUNT={days}",
        };
        var added = await site.SendAsync(HttpMethod.Post, $"{Route}/sessions", series);
        Guid[] slots =
        [
            .. added.GetProperty("items").EnumerateArray().Select(slot => slot.GetProperty("id").GetGuid()),
        ];
        if (slots.Length != days * SlotsPerDay)
        {
            throw new InvalidOperationException($"{days} days have {slots.Length} slots.");
        }

        var tickets = slots
            .SelectMany(slot => Enumerable.Repeat(slot, TicketsPerSlot))
            .Select(sessionId => new
            {
                sessionId,
                data = new { name = "Ada Lovelace" },
                metadata = new { email = $"{Guid.NewGuid():N}@example.org" },
            });
        foreach (var batch in tickets.Chunk(5_000))
        {
            await site.SendAsync(HttpMethod.Post, $"{Route}/certificates/batch", batch);
        }

        var stored = await site.Staff.GetFromJsonAsync<JsonElement>($"{Route}/certificates?limit=1");
        Console.WriteLine($"Added {slots.Length} sessions. The event has {stored.GetProperty("total")} tickets.");
        return slots;
    }

    private async Task<double> MeasurePageAsync()
    {
        using var visitor = site.Api.CreateClient(admin: false);
        var page = new Uri($"/events/{Slug}", UriKind.Relative);
        var total = await site.MeasureAsync(() =>
            Parallel.ForAsync(0, PagesPerRound, async (_, cancellationToken) =>
                await visitor.GetByteArrayAsync(page, cancellationToken)
            )
        );
        return total / PagesPerRound;
    }

    private async Task<double> MeasureSignUpAsync()
    {
        var slot = _upcoming[_filledSlots++];
        return await site.MeasureAsync(() => site.SignUpAsync(Slug, SignUpsPerRound, slot)) / SignUpsPerRound;
    }

    private async Task<double> MeasureDownloadAsync()
    {
        using var phone = site.Api.CreateClient(admin: false);
        var total = 0.0;
        for (var i = 0; i < DownloadsPerRound; i++)
        {
            // The highest entry limit is part of a snapshot's key, so each download has to build its snapshot.
            await site.SendAsync(
                HttpMethod.Put,
                $"{Route}/ticket-types/card",
                new
                {
                    name = "Card",
                    policy = "limited",
                    max = ++_entryLimit,
                }
            );
            total += await site.MeasureAsync(() => OpeningCrowd.OpenAsync(phone, _reader, CancellationToken.None));
        }

        return total / DownloadsPerRound;
    }
}
