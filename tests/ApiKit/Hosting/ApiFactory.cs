using Actors.Api.Auth;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;

namespace Actors.ApiKit;

/// <summary>Hosts the API in the test process, with its own data folder.</summary>
/// <remarks>
/// The type argument only identifies the API assembly. <c>Program</c> would be ambiguous because the silo has one too.
/// </remarks>
public class ApiFactory : WebApplicationFactory<CreateTokenRequest>
{
    public const string AdminToken = "act_test-admin-token-for-loopback-only";

    private readonly bool _ownsDataFolder;
    private Task _hostDisposed = Task.CompletedTask;

    public ApiFactory()
        : this(Directory.CreateTempSubdirectory("actors-api-").FullName) => _ownsDataFolder = true;

    /// <param name="dataPath">A data folder that the caller deletes.</param>
    private protected ApiFactory(string dataPath) => DataPath = dataPath;

    /// <summary>The data folder.</summary>
    public string DataPath { get; }

    /// <summary>Additional settings, which override the test defaults.</summary>
    public IDictionary<string, string> Settings { get; } =
        new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);

    /// <summary>A callback that adds or replaces services of the API.</summary>
    public Action<IServiceCollection> ConfigureServices { get; init; } = _ => { };

    /// <summary>Starts the API now instead of on first use. Startup blocks, so it runs on a dedicated thread.</summary>
    public Task StartAsync() =>
        Task.Factory.StartNew(
            StartServer,
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

    /// <summary>Creates a client that sends a bearer token, by default the admin token.</summary>
    public HttpClient CreateClientWithToken(string token = AdminToken)
    {
        var client = CreateClient();
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        return client;
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        builder.UseSetting("Data:Path", DataPath);
        builder.UseSetting("Admin:Token", AdminToken);
        // Raise the call timeout. On a busy machine, the default of 1.5 seconds would leave scans unconfirmed.
        builder.UseSetting("Tally:CallTimeout", "00:00:20");
        // Print only errors to the test output. Silence SignalR too, because it logs every rejected hub call as an
        // error.
        builder.UseSetting("Logging:Console:LogLevel:Default", "Error");
        builder.UseSetting("Logging:Console:LogLevel:Microsoft.AspNetCore.SignalR", "Critical");
        builder.UseEnvironment("Production");
        builder.ConfigureServices(QuickCatalog.AddTo);
        // TestServer does not support body size limits, and routing would log a warning for every request.
        builder.UseSetting("Logging:LogLevel:Microsoft.AspNetCore.Routing", "Error");
        builder.ConfigureServices(services => services.AddSingleton<DisposalSignal>());
        // Shrink Orleans' grain directory cache from its default of 18 MB.
        builder.ConfigureServices(services =>
            services.Configure<GrainDirectoryOptions>(directory => directory.CacheSize = 1_000)
        );
        builder.ConfigureTestServices(ProcessWideServices.AddTo);
        builder.ConfigureTestServices(SkipKeyStretching);
        builder.ConfigureTestServices(ConfigureServices);
        foreach (var (name, value) in Settings)
        {
            builder.UseSetting(name, value);
        }
    }

    protected override IHost CreateHost(IHostBuilder builder)
    {
        if (!Settings.ContainsKey("ConnectionStrings:Actors") && !SqliteDataFolder.HasDatabase(DataPath))
        {
            TestStorage.CopyEmptyDatabase(DataPath);
        }

        var host = builder.Build();
        // Resolve DisposalSignal before the host starts and opens the database. Services are disposed in reverse order
        // of creation, so the signal fires only after the database has closed.
        var signal = host.Services.GetRequiredService<DisposalSignal>();
        host.Start();
        _hostDisposed = signal.Disposed;
        return host;
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        // Wait for the database to close before deleting the data folder. The API's Main method disposes the host on
        // its own thread, and may still be doing so.
        await _hostDisposed;
        if (_ownsDataFolder && Directory.Exists(DataPath))
        {
            Directory.Delete(DataPath, recursive: true);
        }

        GC.SuppressFinalize(this);
    }

    private static void SkipKeyStretching(IServiceCollection services)
    {
        services.Configure<PasswordHasherOptions>(hasher => hasher.IterationCount = 1);
        services.GetSettings<SecretsOptions>().Iterations = 1;
    }

    private sealed class DisposalSignal : IDisposable
    {
        private readonly TaskCompletionSource _source = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Disposed => _source.Task;

        public void Dispose() => _source.TrySetResult();
    }
}
