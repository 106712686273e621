using Actors.TestSilo;
using Microsoft.Extensions.Hosting;

namespace Actors.SystemTests.Cluster;

/// <summary>Silos that have alarms, on a PostgreSQL of their own; every test leaves them whole.</summary>
public sealed class AlarmFixture : IAsyncLifetime
{
    private const string Program = "Actors.TestSilo";
    private const int Silos = 3;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(6);

    private SupervisedSilo[] _silos = [];
    private IHost _client = null!;

    /// <summary>The database's server.</summary>
    public PostgresServer Server { get; private set; } = null!;

    /// <summary>What the alarms are called by.</summary>
    public IGrainFactory Grains => _client.Services.GetRequiredService<IGrainFactory>();

    /// <summary>One of the silos.</summary>
    public SiloProcess Silo => _silos[0].Process;

    public async ValueTask InitializeAsync()
    {
        using var bound = new CancellationTokenSource(Patience);
        Server = await PostgresServer.StartAsync();
        var database = await Server.CreateDatabaseAsync("alarms");
        _silos = [.. Enumerable.Range(0, Silos).Select(_ => new SupervisedSilo(cancel => SiloProcess.StartProgramAsync(Program, database, cancel)))];
        await Task.WhenAll(_silos.Select(silo => silo.StartAsync(bound.Token)));
        _client = AlarmHost.Build(["--ConnectionStrings:Actors", database, "--Logging:LogLevel:Default", "None"], holdsGrains: false);
        await _client.StartAsync(bound.Token);
    }

    /// <summary>Starts another in the stead of the silo that was killed.</summary>
    public Task ReplaceAsync(CancellationToken cancellationToken) => _silos[0].StartAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _client.StopAsync();
        await ((IAsyncDisposable)_client).DisposeAsync();
        foreach (var silo in _silos)
        {
            await silo.DisposeAsync();
        }

        await Server.DisposeAsync();
    }
}
