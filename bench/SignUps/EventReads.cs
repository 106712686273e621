using Actors.Bench.Tallying;

namespace Actors.Bench.SignUps;

/// <summary>What <see cref="SessionHistory"/> measures.</summary>
internal static class EventReads
{
    private const int ImportedRows = 10;
    private const int SignUpsPerRound = 5;

    private static readonly TimeSpan s_timeOnPage = TimeSpan.FromSeconds(6);

    /// <summary>The reads of what is happening now or soon, below the event's route.</summary>
    private static readonly string[] s_presentPaths =
    [
        "",
        "sessions?from={today}",
        "sessions/{session}/audience",
        "audience",
        "series",
        "attendance?day={today}",
        "attendance?sessionId={session}",
        "attendance.csv?day={today}&status=all",
        "attendance.xlsx?sessionId={session}&status=all",
        "messages",
        "messages/audience?day={today}",
        "messages/audience?sessionId={session}",
        "messages/audience?status=inside",
        "messages/audience?status=waiting",
        "certificates?day={today}",
        "certificates?sessionId={session}",
        "certificates?status=inside",
        "certificates?status=not-checked-out",
        "certificates?search=lovelace",
        "certificates/{ticket}",
        "certificates/{ticket}/scans",
        "certificates/{ticket}/admission",
        "zones/main/roll",
        "zones/main/roll?state=not-checked-out",
        "zones/main/roll.pdf",
        "register.xlsx?from={today}&to={today}",
        "visits?from={today}&to={today}",
        "readiness",
        "statistics",
        "latest-scans",
        "events",
        "conflicts",
        "readers",
        "zones",
        "ticket-types",
        "presets",
        "keys",
        "metadata-names",
        "mailing/plan",
        "sign-up",
        "sign-ups?sessionId={session}",
        "import",
        "lifecycle",
        "desk",
        "/api/campaigns",
        "/api/desks",
        "/events/museum",
        "/pointage/configuration?uuid={reader}",
        "/pointage/readers?uuid={reader}",
    ];

    /// <summary>The figures and lists of all tickets that the event has ever had.</summary>
    private static readonly string[] s_totalPaths =
    [
        "attendance",
        "messages/audience",
        "certificates",
        "sign-ups",
        "mailing",
    ];

    private static readonly string[] s_consolePaths =
    [
        "/console",
        "/console/campaigns",
        "/console/campaigns/museum",
        "/console/campaigns/museum/people",
        "/console/campaigns/museum/roll",
        "/console/campaigns/museum/sessions",
        "/console/campaigns/museum/register",
        "/console/campaigns/museum/messages",
        "/console/campaigns/museum/tickets",
        "/console/campaigns/museum/badges",
        "/console/campaigns/museum/sign-up",
        "/console/campaigns/museum/readers",
        "/console/campaigns/museum/rules",
        "/console/campaigns/museum/settings",
        "/console/campaigns/museum/reports",
        "/console/desk/museum",
    ];

    public static IEnumerable<EventRead> All =>
        [
            new("import of 10 rows", museum => ImportAsync(museum, hasNumbers: false)),
            new("import of 10 rows with ticket numbers", museum => ImportAsync(museum, hasNumbers: true)),
            new("GET sessions, after a change", ListSessionsAsync),
            new("sign-up", SignUpAsync),
            new("scanner's download", DownloadAsync),
            new("search at the desk", museum => SearchAsync(museum, $"{Museum.Route}/desk/search")),
            .. s_presentPaths.Select(path => new EventRead($"GET {path}", museum => GetAsync(museum, path))),
            .. s_totalPaths.Select(path => new EventRead($"all time: GET {path}", museum => GetAsync(museum, path))),
            .. s_consolePaths.Select(path => new EventRead(path, museum => StayAsync(museum, path), Rounds: 1)),
        ];

    private static Task<double?> GetAsync(Museum museum, string template)
    {
        var path = template
            .Replace("{today}", $"{TimeProvider.System.GetUtcNow():yyyy-MM-dd}", StringComparison.Ordinal)
            .Replace("{session}", $"{museum.Session}", StringComparison.Ordinal)
            .Replace("{ticket}", $"{museum.Ticket}", StringComparison.Ordinal)
            .Replace("{reader}", museum.Reader, StringComparison.Ordinal);
        return museum.Site.MeasureGetAsync(path.StartsWith('/') ? path : $"{Museum.Route}/{path}");
    }

    /// <summary>A change to any ticket discards the counts of places that the sign-up keeps.</summary>
    private static async Task<double?> ListSessionsAsync(Museum museum)
    {
        var change = new { note = $"{Guid.NewGuid()}" };
        await museum.Site.SendAsync(HttpMethod.Patch, $"{Museum.Route}/certificates/{museum.Ticket}", change);
        return await GetAsync(museum, "sessions");
    }

    private static async Task<double?> SearchAsync(Museum museum, string path) =>
        await museum.Site.MeasureAsync(() =>
            museum.Site.SendAsync(HttpMethod.Post, path, new { search = "ada@example.org" })
        );

    private static async Task<double?> ImportAsync(Museum museum, bool hasNumbers)
    {
        var slot = museum.TakeSlot();
        var rows = Enumerable
            .Range(0, ImportedRows)
            .Select(_ => Random.Shared.GetString("abcdefghijklmnopqrstuvwxyz", 8))
            .Select(word => $"Ada {word},{word}@example.org,{slot},{(hasNumbers ? $"N-{word}" : "")}");
        using var file = new StringContent(
            string.Join('\n', rows.Prepend("Name,Email,Session,Ticket number")),
            Encoding.UTF8,
            "text/csv"
        );
        return await museum.Site.MeasureAsync(async () =>
        {
            using var response = await museum.Site.Staff.PostAsync($"{Museum.Route}/import?suggestions=true", file);
            response.EnsureSuccessStatusCode();
        });
    }

    private static async Task<double?> SignUpAsync(Museum museum) =>
        await museum.Site.MeasureAsync(() => museum.Site.SignUpAsync(Museum.Slug, SignUpsPerRound, museum.TakeSlot()))
        / SignUpsPerRound;

    private static async Task<double?> DownloadAsync(Museum museum)
    {
        // The highest entry limit is part of a snapshot's key, so each download has to build its snapshot.
        var card = new
        {
            name = "Card",
            policy = "limited",
            max = Random.Shared.Next(100, 1_000),
        };
        await museum.Site.SendAsync(HttpMethod.Put, $"{Museum.Route}/ticket-types/card", card);
        using var phone = museum.Site.Api.CreateClient(admin: false);
        return await museum.Site.MeasureAsync(() =>
            OpeningCrowd.OpenAsync(phone, museum.Reader, CancellationToken.None)
        );
    }

    /// <summary>Opens a page of the console, and leaves it open for about three refreshes.</summary>
    private static async Task<double?> StayAsync(Museum museum, string path)
    {
        await using var browser = await ConsoleBrowser.OpenAsync(museum.Site.Api.BaseAddress, "/console/account");

        var time = await museum.Site.MeasureAsync(async () =>
        {
            await browser.Page.EvaluateAsync("path => Blazor.navigateTo(path)", path);
            await Task.Delay(s_timeOnPage, TimeProvider.System);
        });
        return await browser.MainContent.GetByText("Page not found").CountAsync() == 0 ? time : null;
    }
}

/// <param name="MeasureAsync">Returns the CPU time in milliseconds, or null if the version refuses the read.</param>
/// <param name="Rounds">How often it is measured, after one round in which its code is compiled.</param>
internal sealed record EventRead(string Name, Func<Museum, Task<double?>> MeasureAsync, int Rounds = 3);
