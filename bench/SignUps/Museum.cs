using Actors.Bench.Tallying;

namespace Actors.Bench.SignUps;

/// <summary>An event with 20 slots a day and tickets for the coming week, in a process of its own.</summary>
internal sealed class Museum(SignUpSite site) : IAsyncDisposable
{
    public const string Slug = "museum";
    public const string Route = $"/api/campaigns/{Slug}";

    private const int SlotsPerDay = 20;
    private const int TicketsPerCurrentSlot = 5;
    private const int TicketsPerPastSlot = 20;
    private const int LargeSessions = 50;
    private const int TicketsPerRequest = 5_000;

    /// <summary>Gives each ticket the sign-up and the delivered email that it would have had.</summary>
    private const string AddOriginsSql = """
        UPDATE tally_certificate SET booking = certificate;
        INSERT INTO tally_sign_up (id, campaign, state, name, name_key, email, recipient, mailbox, caller, places,
          answers, booking, created_at, session_id)
        SELECT randomblob(16), a.campaign, 5, a.name, a.name_key, a.email, a.email, a.email, '', 1, '[]', a.certificate,
          a.valid_from, a.session_id FROM tally_attendee a;
        INSERT INTO tally_outbox (campaign, certificate, address, recipient, state, is_awaited, name_key)
        SELECT campaign, certificate, email, email, 2, FALSE, name_key FROM tally_attendee
        """;

    private readonly Queue<string> _oldReaders = [];
    private int _usedSlots;
    private Guid[] _laterSlots = [];

    public SignUpSite Site => site;

    public string Reader { get; private set; } = "";

    /// <summary>One of today's sessions.</summary>
    public Guid Session { get; private set; }

    /// <summary>A ticket for <see cref="Session"/>.</summary>
    public Guid Ticket { get; private set; }

    /// <summary>Creates the event, and moves its data to a folder.</summary>
    /// <param name="pastTickets">The tickets of the sessions before yesterday. Four in five were checked in.</param>
    public static async Task CreateAsync(string? publishFolder, int pastTickets, string folder)
    {
        await using var museum = new Museum(await SignUpSite.StartAsync(publishFolder));
        await museum.AddOldReadersAsync((pastTickets / TicketsPerRequest) + 3, folder);
        if (pastTickets > 0)
        {
            // Half are for a few large sessions, which come first in the list, and half for many small ones.
            var days = pastTickets / 2 / (SlotsPerDay * TicketsPerPastSlot);
            await museum.AddDaysAsync(
                -days - LargeSessions - 1,
                LargeSessions,
                slots: 1,
                pastTickets / 2 / LargeSessions
            );
            await museum.AddDaysAsync(-days - 1, days, SlotsPerDay, TicketsPerPastSlot);
        }

        await museum.AddDaysAsync(daysFromNow: 0, days: 7, SlotsPerDay, TicketsPerCurrentSlot);
        await museum.Site.SendAsync(HttpMethod.Put, $"{Route}/sign-up", new { isPublished = true });
        Console.WriteLine($"Created an event with {await museum.CountAttendeesAsync()} tickets.");
        await museum.Site.SaveDataAsync(folder);
        using var database = new SqliteFile(folder);
        database.Execute(AddOriginsSql);
    }

    /// <summary>Starts a process on a copy of the data that <see cref="CreateAsync"/> has left in a folder.</summary>
    public static async Task<Museum> OpenAsync(string? publishFolder, string folder)
    {
        var museum = new Museum(await SignUpSite.StartAsync(publishFolder));
        await museum.Site.LoadDataAsync(folder);
        await museum.CountAttendeesAsync();
        await museum.AddReaderAsync();
        var today = TimeProvider.System.GetUtcNow();
        museum.Session = (await museum.ListIdsAsync($"sessions?from={today:yyyy-MM-dd}"))[0];
        museum.Ticket = (await museum.ListIdsAsync($"certificates?sessionId={museum.Session}"))[0];
        museum._laterSlots = await museum.ListIdsAsync($"sessions?from={today.AddDays(2):yyyy-MM-dd}&limit=100");
        return museum;
    }

    /// <summary>Returns a future session that no other measurement has added tickets to.</summary>
    public Guid TakeSlot() => _laterSlots[_usedSlots++];

    public ValueTask DisposeAsync() => site.DisposeAsync();

    private static Guid[] ReadIds(JsonElement page) =>
        [.. page.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("id").GetGuid())];

    private async Task<Guid[]> ListIdsAsync(string path) =>
        ReadIds(await site.Staff.GetFromJsonAsync<JsonElement>($"{Route}/{path}"));

    /// <summary>Waits until the attendee list is complete.</summary>
    private async Task<int> CountAttendeesAsync()
    {
        while (true)
        {
            using var list = await site.Staff.GetAsync($"{Route}/certificates?limit=1");
            if (list.StatusCode != System.Net.HttpStatusCode.ServiceUnavailable)
            {
                return (await list.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("total").GetInt32();
            }
        }
    }

    private async Task AddReaderAsync()
    {
        await using var door = await TallyBenchFixture.CreateCampaignAsync(site.Api, Slug, readerCount: 1);
        Reader = door.Readers[0];
    }

    /// <summary>No scan is dated before its reader's creation or last upload, so each upload has its own.</summary>
    private async Task AddOldReadersAsync(int count, string folder)
    {
        await using var door = await TallyBenchFixture.CreateCampaignAsync(site.Api, Slug, count);
        Array.ForEach(door.Readers, _oldReaders.Enqueue);
        await site.SaveDataAsync(folder);
        using (var state = new SqliteFile(folder, "state.db"))
        {
            state.Execute(
                """
                UPDATE grain_state SET payload = json_set(payload, '$.CreatedAt', '2020-01-01T00:00:00+00:00')
                WHERE grain_type = 'reader'
                """
            );
        }

        await site.LoadDataAsync(folder);
        Directory.Delete(folder, recursive: true);
    }

    private async Task AddDaysAsync(int daysFromNow, int days, int slots, int ticketsPerSlot)
    {
        // The hours follow the clock, so that a session is running.
        var now = TimeProvider.System.GetUtcNow();
        var opening = now.AddDays(daysFromNow).Date.AddHours(Math.Clamp(now.Hour - 1, 0, 13));
        var series = new
        {
            start = $"{opening:yyyy-MM-ddTHH:mm}",
            end = $"{opening.AddMinutes(30 * slots):yyyy-MM-ddTHH:mm}",
            slotMinutes = 30,
            places = ticketsPerSlot + 100,
            repeat = $"FREQ=DAILY;COUNT={days}",
        };
        var added = await site.SendAsync(HttpMethod.Post, $"{Route}/sessions", series);
        var random = new Random(daysFromNow);
        var visits = added
            .GetProperty("items")
            .EnumerateArray()
            .SelectMany(slot => Enumerable.Repeat(slot, ticketsPerSlot))
            .Select(slot => new Visit(
                Guid.NewGuid(),
                slot.GetProperty("id").GetGuid(),
                slot.GetProperty("start").GetDateTimeOffset(),
                CreateWord(6),
                CreateWord(8)
            ));
        foreach (var batch in visits.Chunk(TicketsPerRequest))
        {
            var tickets = batch.Select(visit => new
            {
                visit.Id,
                visit.SessionId,
                data = new { name = $"{visit.GivenName} {visit.Surname}" },
                metadata = new { email = $"{visit.GivenName}.{visit.Surname}@example.org", reference = CreateWord(10) },
            });
            await site.SendAsync(HttpMethod.Post, $"{Route}/certificates/batch", tickets);
            await CheckInAsync(batch.Where((visit, index) => visit.Start < now && index % 5 > 0));
        }

        string CreateWord(int length) => random.GetString("abcdefghijklmnopqrstuvwxyz", length);
    }

    private async Task CheckInAsync(IEnumerable<Visit> visits)
    {
        var events = visits.Select(visit => new
        {
            certificate = visit.Id,
            @event = Guid.NewGuid(),
            timestamp = visit.Start.ToUnixTimeSeconds(),
        });
        var since = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        await site.SendAsync(HttpMethod.Post, $"/pointage/?uuid={_oldReaders.Dequeue()}", new { events, since });
    }

    private sealed record Visit(Guid Id, Guid SessionId, DateTimeOffset Start, string GivenName, string Surname);
}
