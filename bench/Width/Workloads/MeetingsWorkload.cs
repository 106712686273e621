namespace Actors.Bench.Width.Workloads;

/// <summary>A portal books, moves and cancels appointments, and some take place on a simulated BigBlueButton.</summary>
internal sealed class MeetingsWorkload : IWorkload
{
    private const string Slug = "visio";

    private readonly List<Meeting> _booked = [];

    public string Name => "meetings";

    public async Task RunAsync(Installation site)
    {
        await using var bbb = await BbbDouble.StartAsync();
        await site.RestartAsync($"--Bbb:Servers:{Slug}:Url={bbb.Address}", $"--Bbb:Servers:{Slug}:Secret={bbb.Secret}");
        var guests = People.Generate(120 * site.Scale, seed: 41);
        await BookAsync(site, guests[..(100 * site.Scale)]);
        await ChangeAsync(site);
        await HoldAsync(site, guests[(100 * site.Scale)..]);
        await ReadAsync(site, guests.Length);
        await ConsolePages.MeasureWithTabsAsync(site, "/console/meetings", "/console/meetings/1");
    }

    private static string GetHost(Person guest) => $"Host {guest.Birth.Month}";

    private static async Task<Meeting> CreateAsync(Installation site, Person guest, DateTimeOffset? start)
    {
        var booking = new
        {
            slug = Slug,
            idempotentId = guest.Reference,
            name = $"Advice for {guest.Name}",
            start,
            duration = 30,
        };
        return new(guest, start, await site.PostAsync("/api/meetings", booking));
    }

    private async Task BookAsync(Installation site, Person[] guests)
    {
        var random = new Random(42);
        var firstDay = new DateTimeOffset(TimeProvider.System.GetUtcNow().AddDays(3).Date, TimeSpan.Zero);
        await site.MeasureEachAsync(new("create a meeting", Floor.Commit), guests, async guest =>
        {
            var start = firstDay.AddDays(random.Next(90)).AddMinutes(30 * random.Next(16, 34));
            _booked.Add(await CreateAsync(site, guest, start));
        });

        var some = _booked[..(30 * site.Scale)];
        await site.MeasureEachAsync(new("repeat that request", Floor.Request), some, async meeting =>
        {
            if ((await CreateAsync(site, meeting.Guest, meeting.Start)).Path != meeting.Path)
            {
                throw new InvalidDataException("The meeting was created twice.");
            }
        });
        await site.MeasureEachAsync(new("add a guest's link", Floor.Commit), some, meeting =>
            site.PostAsync($"{meeting.Path}/links", new { id = "guest", name = meeting.Guest.Name })
        );
        await site.MeasureEachAsync(new("add a host's link", Floor.Commit), some, meeting => site.PostAsync(
                $"{meeting.Path}/links",
                new
                {
                    id = "host",
                    name = GetHost(meeting.Guest),
                    role = "agent",
                }
            ));
    }

    /// <summary>Half of the changed meetings have personal links.</summary>
    private async Task ChangeAsync(Installation site)
    {
        var changed = _booked[(15 * site.Scale)..(45 * site.Scale)];
        await site.MeasureEachAsync(new("move a meeting", Floor.Commit), changed, meeting =>
            site.PostAsync($"{meeting.Path}/reschedule", new { start = meeting.Start?.AddDays(1) })
        );
        await site.MeasureEachAsync(new("cancel a meeting", Floor.Commit), changed, meeting =>
            site.PostAsync($"{meeting.Path}/cancel", new { reason = "The office is closed." })
        );
    }

    private static async Task HoldAsync(Installation site, Person[] guests)
    {
        var meetings = new List<Meeting>();
        foreach (var guest in guests)
        {
            meetings.Add(await CreateAsync(site, guest, start: null));
        }

        await site.MeasureEachAsync(new("watch a meeting", Floor.Request, Interface.Hub), meetings, async meeting =>
        {
            await using var hub = await site.ConnectAsync($"/hubs/meetings?guid={meeting.Get("id")}");
            await hub.ReceiveAsync("State");
        });

        // The client follows the redirect to BigBlueButton, which then lists the participant.
        using var browser = site.Api.CreateClient(admin: false);
        await site.MeasureEachAsync(new("join as the host", Floor.Commit), meetings, meeting =>
            browser.GetByteArrayAsync(meeting.Get("joinAgentUrl"))
        );
        await site.MeasureEachAsync(new("join as the guest", Floor.Commit), meetings, meeting =>
            browser.GetByteArrayAsync(meeting.Get("joinUserUrl"))
        );
        foreach (var meeting in meetings)
        {
            await site.WaitForAsync(meeting.Path, state => state.GetProperty("participants").GetInt32() == 2);
        }

        await site.MeasureGetAsync("is-running", $"/bbb/{Slug}/meeting/{meetings[0].Get("id")}/is-running");
        await site.MeasureListAsync("list running meetings", "/api/meetings?running=true", meetings.Count);
        await site.MeasureAsync(new("end a meeting, with its outcome", Floor.Commit), meetings.Count, async () =>
        {
            foreach (var meeting in meetings)
            {
                await site.PostAsync($"{meeting.Path}/end");
                await site.PostAsync($"{meeting.Path}/close");
            }

            await site.WaitForTotalAsync("/api/meetings?outcome=held", meetings.Count);
        });
        await site.MeasureListAsync("list meetings by outcome", "/api/meetings?outcome=held", meetings.Count);
        await site.MeasureGetAsync("read a meeting's attendance", $"{meetings[0].Path}/attendance");
    }

    private async Task ReadAsync(Installation site, int total)
    {
        var meeting = _booked[15 * site.Scale];
        await site.MeasureGetAsync("read a meeting", meeting.Path);
        await site.MeasureGetAsync("read a meeting's history", $"{meeting.Path}/history");
        await site.MeasureListAsync("list meetings", "/api/meetings", total);
        await site.MeasureGetAsync("list upcoming meetings", "/api/meetings?upcoming=true");
        await site.MeasureGetAsync("list a host's meetings", $"/api/meetings?host={GetHost(meeting.Guest)}");
        await site.MeasureListAsync("search meetings", $"/api/meetings?search={meeting.Guest.Reference}", 1);
        await site.MeasureGetAsync("list waiting guests", "/api/meetings/waiting");
        await site.MeasureWorkbookAsync("export meetings", "/api/meetings.xlsx", total);
    }

    /// <param name="Created">The answer to the request that created it.</param>
    private sealed record Meeting(Person Guest, DateTimeOffset? Start, JsonElement Created)
    {
        public string Path => $"/api/meetings/{Get("id")}";

        public string Get(string member) => Created.GetProperty(member).GetString()!;
    }
}
