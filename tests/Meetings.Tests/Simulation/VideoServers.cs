using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>The fake BigBlueButton servers behind the slug <c>visio</c>.</summary>
internal sealed class VideoServers : IAsyncDisposable
{
    private readonly List<BbbDouble> _servers = [];

    public IReadOnlyList<BbbDouble> All => _servers;

    public IEnumerable<string> Names => _servers.Select((_, index) => $"bbb{index}");

    public bool IsFailing => _servers.Exists(server => server.Fault is not BbbFault.None);

    /// <summary>Starts the servers, and returns the settings that name them.</summary>
    public async Task<List<string>> StartAsync(AdviceCentre setup, World world)
    {
        var settings = new List<string>();
        for (var index = 0; index < (setup.HasPool ? 2 : 1); index++)
        {
            var server = await BbbDouble.StartAsync();
            server.Clock = world.Clock;
            server.HidesConferences = setup.HidesConferences;
            _servers.Add(server);
            settings.Add($"--Bbb:Servers:bbb{index}:Url={server.Address}");
            settings.Add($"--Bbb:Servers:bbb{index}:Secret={server.Secret}");
        }

        settings.Add($"--Bbb:Pools:visio={string.Join(',', Names)}");
        return settings;
    }

    public void SetFault(BbbFault fault) => _servers.ForEach(server => server.Fault = fault);

    public List<BbbConference> GetConferences(Booking booking) =>
        [.. _servers.Select(server => server.Conferences.GetValueOrDefault(booking.Id)).OfType<BbbConference>()];

    public List<(string Name, string Role)> GetParticipants(Booking booking) =>
        [.. GetConferences(booking).SelectMany(conference => conference.Participants)];

    public bool IsRunning(Booking booking) => GetParticipants(booking).Count > 0;

    public bool HasHost(Booking booking) => GetConferences(booking).Exists(conference => conference.ModeratorCount > 0);

    /// <summary>Returns the states of a meeting's recordings, including the deleted ones.</summary>
    public List<string> GetRecordingStates(Booking booking) =>
        [.. _servers.SelectMany(server => server.Recordings.GetStates(booking.Id))];

    public async ValueTask DisposeAsync()
    {
        foreach (var server in _servers)
        {
            await server.DisposeAsync();
        }
    }
}
