using Actors.Api.Auth;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;

namespace Actors.Api.Tests.Support;

/// <summary>The api in this process, on a data folder of its own; any public type of it names its assembly (both hosts have a Program).</summary>
public class ApiFactory : WebApplicationFactory<NewToken>
{
    public const string AdminToken = "act_test-admin-token-for-loopback-only";

    private readonly bool _ownsData;
    private Task _hostDisposed = Task.CompletedTask;

    public ApiFactory()
        : this(Directory.CreateTempSubdirectory("actors-api-").FullName) => _ownsData = true;

    /// <param name="dataPath">A data folder that the caller deletes.</param>
    private protected ApiFactory(string dataPath) => DataPath = dataPath;

    /// <summary>The data folder.</summary>
    public string DataPath { get; }

    /// <summary>Settings beside those that every test needs.</summary>
    public IDictionary<string, string> Settings { get; } =
        new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);

    /// <summary>Replaces services of the API.</summary>
    public Action<IServiceCollection> ConfigureServices { get; init; } = _ => { };

    /// <summary>Starts the API now instead of at its first use. The base class blocks until then, so this takes a thread of its own.</summary>
    public Task StartAsync() =>
        Task.Factory.StartNew(
            StartServer,
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

    /// <summary>A client that sends a token, the admin's unless told otherwise.</summary>
    public HttpClient CreateClientWith(string token = AdminToken)
    {
        var client = CreateClient();
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        return client;
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        builder.UseSetting("Data:Path", DataPath);
        builder.UseSetting("Admin:Token", AdminToken);
        // On a busy machine, the default of 1.5 seconds would leave scans unconfirmed.
        builder.UseSetting("Tally:CallTimeout", "00:00:20");
        // The console shows only errors. SignalR logs every refused hub call as one.
        builder.UseSetting("Logging:Console:LogLevel:Default", "Error");
        builder.UseSetting("Logging:Console:LogLevel:Microsoft.AspNetCore.SignalR", "Critical");
        builder.UseEnvironment("Production");
        // the test server knows no body limits, and says so at each request
        builder.UseSetting("Logging:LogLevel:Microsoft.AspNetCore.Routing", "Error");
        builder.ConfigureServices(services => services.AddSingleton<DisposalSignal>());
        // The default is a table of 18 MB, which the full garbage collections at every later silo start would scan.
        builder.ConfigureServices(services =>
            services.Configure<GrainDirectoryOptions>(directory => directory.CacheSize = 1_000)
        );
        builder.ConfigureTestServices(ConfigureServices);
        foreach (var (name, value) in Settings)
        {
            builder.UseSetting(name, value);
        }
    }

    protected override IHost CreateHost(IHostBuilder builder)
    {
        var host = builder.Build();
        // The container disposes in reverse order of creation, so this one comes after the database.
        var signal = host.Services.GetRequiredService<DisposalSignal>();
        host.Start();
        _hostDisposed = signal.Disposed;
        return host;
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        // The thread of Program disposes the host too, and may still be closing the database.
        await _hostDisposed;
        if (_ownsData && Directory.Exists(DataPath))
        {
            Directory.Delete(DataPath, recursive: true);
        }

        GC.SuppressFinalize(this);
    }

    private sealed class DisposalSignal : IDisposable
    {
        private readonly TaskCompletionSource _source = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Disposed => _source.Task;

        public void Dispose() => _source.TrySetResult();
    }
}
