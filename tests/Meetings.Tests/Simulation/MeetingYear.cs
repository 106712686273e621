using Actors.ApiKit.Simulation;
using Actors.ApiKit.Simulation.Years;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>Each customer has a meeting that is held.</summary>
internal sealed class MeetingYear : YearWorld
{
    private const int Minutes = 10;

    /// <summary>The new dates of the meetings that were moved.</summary>
    private readonly List<DateTimeOffset> _movedTo = [];
    private BbbDouble? _server;

    public override IEnumerable<DateOnly> UnfinishedDays => _movedTo.Where(start => start > Now).Select(GetDay);

    public override double? CountCustomers(Dictionary<string, double?> figures) => figures["meetings.held"];

    public override async Task<string> ServeAsync(Customer customer)
    {
        var meeting = new
        {
            slug = "visio",
            name = "Advice",
            idempotentId = $"form-{customer.Number}",
            start = Now,
            duration = Minutes,
        };
        var id = (await Staff.PostAsync("/api/meetings", meeting)).Required().Json.Text("id");
        await JoinAsync(id, "Hugo Adviser", "agent");
        await JoinAsync(id, $"Ada {customer.Surname}", "user");

        // Actors sees who is there only when it polls BigBlueButton.
        await PassTimeAsync(Now.AddMinutes(1));
        await PassTimeAsync(Now.AddMinutes(1));
        await _server!.EndAsync(id);
        return id;
    }

    public override async Task MoveAsync(Customer customer)
    {
        var start = At(Today.AddDays(7), OpeningHour);
        (await Staff.PostAsync($"/api/meetings/{customer.Id}/reschedule", new { start })).Required();
        _movedTo.Add(start);
    }

    /// <summary>Corrects the subject of the last meeting, which is over.</summary>
    public override async Task RenameAsync(string name) =>
        (await Staff.PostAsync($"/api/meetings/{Untouched[^1].Id}/reschedule", new { name })).Required();

    protected override async Task<string[]> StartPartnersAsync()
    {
        _server = await BbbDouble.StartAsync();
        _server.Clock = Clock;
        return [$"--Bbb:Servers:visio:Url={_server.Address}", $"--Bbb:Servers:visio:Secret={_server.Secret}"];
    }

    protected override async Task StopPartnersAsync()
    {
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }
    }

    protected override Task OpenAsync() => Task.CompletedTask;

    private async Task JoinAsync(string meeting, string name, string role)
    {
        var link = await Staff.PostAsync(
            $"/api/meetings/{meeting}/links",
            new
            {
                id = role,
                name,
                role,
            }
        );
        var redirect = (await NewVisitor().PostAsync(link.Required().Json.Text("url"))).Required();
        (await Public.GetAsync(redirect.Headers.Location!.AbsoluteUri)).Required();
    }
}
