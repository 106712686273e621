using System.Collections.Concurrent;
using Actors.Api.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.Mvc.Testing.Handlers;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;

namespace Actors.ApiKit;

/// <summary>Hosts the API in the test process, with its own data folder.</summary>
public class ApiFactory : IAsyncDisposable
{
    public const string AdminToken = "act_test-admin-token-for-loopback-only";

    private readonly bool _ownsDataFolder;
    private readonly Lazy<IRunningApi> _api;

    /// <summary>A ConcurrentBag would keep each stopped API in memory until its finalizer has run.</summary>
    private readonly ConcurrentQueue<HttpClient> _clients = [];
    private bool _isDisposed;

    public ApiFactory()
        : this(Directory.CreateTempSubdirectory("actors-api-").FullName) => _ownsDataFolder = true;

    /// <param name="dataPath">A data folder that the caller deletes.</param>
    private protected ApiFactory(string dataPath)
    {
        DataPath = dataPath;
        _api = new(Start);
    }

    /// <summary>The data folder.</summary>
    public string DataPath { get; }

    /// <summary>Additional settings, which override the test defaults.</summary>
    public IDictionary<string, string> Settings { get; } =
        new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);

    /// <summary>A callback that adds or replaces services of the API.</summary>
    public Action<IServiceCollection> ConfigureServices { get; set; } = _ => { };

    public IServiceProvider Services => _api.Value.Services;

    public TestServer Server => (TestServer)Services.GetRequiredService<IServer>();

    /// <summary>Whether the API listens on the address in the <c>Urls</c> setting.</summary>
    private protected virtual bool UsesKestrel => false;

    /// <summary>Starts the API now instead of on first use. Startup blocks, so it runs on a dedicated thread.</summary>
    public Task StartAsync() =>
        Task.Factory.StartNew(
            () => _api.Value,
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

    /// <summary>Creates a client whose token has the given scopes.</summary>
    public async Task<HttpClient> CreateClientWithScopesAsync(params string[] scopes)
    {
        using var admin = CreateClientWithToken();
        using var response = await admin.PostAsJsonAsync(
            "/api/tokens".ToUri(),
            new { name = "test", scopes },
            TestContext.Current.CancellationToken
        );
        return CreateClientWithToken((string)(await response.ReadJsonAsync())["token"]!);
    }

    /// <summary>Creates a client that, by default, follows redirects and keeps cookies.</summary>
    public HttpClient CreateClient(WebApplicationFactoryClientOptions? options = null)
    {
        options ??= new();
        HttpMessageHandler handler = new ContractHandler(Server.CreateHandler());
        if (options.HandleCookies)
        {
            handler = new CookieContainerHandler { InnerHandler = handler };
        }

        if (options.AllowAutoRedirect)
        {
            handler = new RedirectHandler(options.MaxAutomaticRedirections) { InnerHandler = handler };
        }

        var client = new HttpClient(handler) { BaseAddress = options.BaseAddress };
        _clients.Enqueue(client);
        return client;
    }

    /// <summary>Creates a client that neither follows redirects nor keeps cookies.</summary>
    public HttpClient CreateDefaultClient() => CreateClient(new() { AllowAutoRedirect = false, HandleCookies = false });

    public virtual async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, value: true))
        {
            return;
        }

        foreach (var client in _clients)
        {
            client.Dispose();
        }

        if (_api.IsValueCreated)
        {
            await _api.Value.DisposeAsync();
        }

        if (_ownsDataFolder && Directory.Exists(DataPath))
        {
            Directory.Delete(DataPath, recursive: true);
        }

        GC.SuppressFinalize(this);
    }

    /// <summary>Adds or replaces services, after the product has registered its own.</summary>
    protected virtual void AddTestServices(IServiceCollection services)
    {
        // Shrink Orleans' grain directory cache from its default of 18 MB.
        services.Configure<GrainDirectoryOptions>(directory => directory.CacheSize = 1_000);
        ProcessWideServices.AddTo(services);
        SkipKeyStretching(services);
        // This service starts child processes, whose results few tests need.
        services.Remove(services.Single(service => service.ImplementationType == typeof(ReadinessDetailLoader)));
        // Tests cause errors on purpose, and must not receive emails about them.
        services.Remove(services.Single(service => service.ImplementationType == typeof(Api.Operations.ErrorAlerts)));
        // What a test sees must not depend on whether this machine's .NET is up to date.
        services.Remove(
            services.Single(service => service.ImplementationType == typeof(Api.Operations.RuntimeStatusCheck))
        );
        foreach (var module in ModuleDefaults.All)
        {
            module.AddApiServices(services);
        }

        ConfigureServices(services);
    }

    private IRunningApi Start()
    {
        if (!Settings.ContainsKey("ConnectionStrings:Actors") && !SqliteDataFolder.HasDatabase(DataPath))
        {
            TestStorage.CopyEmptyDatabase(DataPath);
        }

        return TestProduct.StartApi(new(CombineSettings(), AddTestServices, UsesKestrel));
    }

    private Dictionary<string, string> CombineSettings()
    {
        var settings = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase)
        {
            [HostDefaults.EnvironmentKey] = Environments.Production,
            ["Data:Path"] = DataPath,
            ["Admin:Token"] = AdminToken,
            ["Backup:Automatic"] = "false",
            // What a test sees must not depend on how busy this machine is.
            ["Limits:SlowAfter"] = "01:00:00",
            // Print only errors to the test output. Silence SignalR too, because it logs every rejected hub call as an
            // error.
            ["Logging:Console:LogLevel:Default"] = "Error",
            ["Logging:Console:LogLevel:Microsoft.AspNetCore.SignalR"] = "Critical",
            // TestServer does not support body size limits, and routing would log a warning for every request.
            ["Logging:LogLevel:Microsoft.AspNetCore.Routing"] = "Error",
        };
        foreach (var module in ModuleDefaults.All)
        {
            module.AddApiSettings(settings);
        }

        foreach (var (name, value) in Settings)
        {
            settings[name] = value;
        }

        return settings;
    }

    private static void SkipKeyStretching(IServiceCollection services)
    {
        services.Configure<PasswordHasherOptions>(hasher => hasher.IterationCount = 1);
        services.GetSettings<SecretsOptions>().Iterations = 1;
        services.GetSettings<BackupOptions>().KeyDerivationCost = 0;
    }
}
