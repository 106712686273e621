using Actors.ApiKit.Simulation;
using Actors.ApiKit.Simulation.Years;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Each customer visits a session of an event that never ends.</summary>
internal sealed class EventYear : YearWorld
{
    private const string Event = "/api/campaigns/pool";

    private static readonly TimeSpan s_sessionLength = TimeSpan.FromMinutes(10);

    private readonly Dictionary<int, Guid> _entries = [];

    /// <remarks>An event has a time zone of its own.</remarks>
    public override DateOnly BusinessDay => Today;

    public override double? CountCustomers(Dictionary<string, double?> figures) => figures["events.visits"];

    public override async Task<string> ServeAsync(Customer customer)
    {
        var id = $"{Guid.NewGuid()}";
        var start = Now.AddTicks(-(Now.Ticks % TimeSpan.TicksPerMinute));
        var ticket = new { data = new { name = $"Ada {customer.Surname}" }, sessionId = await AddSessionAsync(start) };
        (await Staff.PutAsync($"{Event}/certificates/{id}", ticket)).Required();
        var eventId = Guid.NewGuid();
        var reply = (await Staff.PostAsync($"{Event}/certificates/{id}/check-in", new { eventId })).Required();
        Invariant.Holds("check-in: a valid ticket gets in", reply.Json.Text("answer") is "admitted", $"{reply}");
        _entries[customer.Number] = eventId;
        await PassTimeAsync(start + s_sessionLength);
        return id;
    }

    /// <summary>The used ticket moves to a session of next week.</summary>
    public override async Task MoveAsync(Customer customer)
    {
        var sessionId = await AddSessionAsync(At(Today.AddDays(7), OpeningHour).AddMinutes(customer.Number));
        (await Staff.PatchAsync($"{Event}/certificates/{customer.Id}", new { sessionId })).Required();
    }

    public override async Task RenameAsync(string name) =>
        (await Staff.PutAsync(Event, new { name, timeZone = Zone.Id })).Required();

    public override async Task<bool> TryCorrectAsync(Customer customer) =>
        (await Staff.PostAsync($"{Event}/certificates/{customer.Id}/scans/{_entries[customer.Number]}/undo"))
            .Required()
            .IsSuccess;

    protected override Task OpenAsync() => RenameAsync("Pool");

    private async Task<string> AddSessionAsync(DateTimeOffset start)
    {
        var added = await Staff.PostAsync($"{Event}/sessions", new { start, end = start + s_sessionLength });
        return added.Required().Json.Items("items")[0].Text("id");
    }
}
