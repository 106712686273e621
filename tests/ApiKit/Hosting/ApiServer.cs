using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;

namespace Actors.ApiKit;

/// <summary>
/// Hosts the API in the test process, on a real loopback port with Kestrel. Use it instead of <see cref="ApiFactory"/>
/// for WebSockets, connection limits, callbacks from other servers, and restarts.
/// </summary>
public sealed class ApiServer : IAsyncDisposable
{
    internal const string ClientAddressHeader = "X-Test-Client-Address";

    private readonly ConcurrentQueue<string> _log = new();
    private readonly Action<IServiceCollection> _configureServices;
    private Factory? _factory;

    /// <summary>Creates a stopped server, for settings that depend on its address.</summary>
    internal ApiServer(Action<IServiceCollection> configure) => _configureServices = configure;

    /// <summary>The data folder, which a restart keeps.</summary>
    public string DataPath { get; } = Directory.CreateTempSubdirectory("actors-api-").FullName;

    public Uri BaseAddress { get; } = new($"http://127.0.0.1:{LoopbackPorts.Allocate()}");

    public IServiceProvider Services => _factory!.Services;

    /// <summary>The log messages so far, one per line. Secrets in them are not masked.</summary>
    public string Log => string.Join('\n', _log);

    /// <param name="arguments">Settings as on the command line.</param>
    public static Task<ApiServer> StartAsync(params string[] arguments) => StartAsync(_ => { }, arguments);

    /// <param name="configure">Replaces services, such as the clock. It runs again at every restart.</param>
    /// <param name="arguments">Settings as on the command line.</param>
    public static async Task<ApiServer> StartAsync(Action<IServiceCollection> configure, params string[] arguments)
    {
        var server = new ApiServer(configure);
        await server.RestartAsync(arguments);
        return server;
    }

    /// <summary>
    /// Restarts the API with the same data folder and port. If the API is running, it is stopped gracefully first.
    /// </summary>
    public async Task RestartAsync(params string[] arguments)
    {
        await StopAsync();
        _factory = new Factory(this) { Settings = { ["Urls"] = BaseAddress.ToString() } };
        var settings = new ConfigurationBuilder().AddCommandLine(arguments).Build().AsEnumerable();
        foreach (var (name, value) in settings.Where(setting => setting.Value is not null))
        {
            _factory.Settings[name] = value!;
        }

        await _factory.StartAsync();
    }

    public async Task StopAsync()
    {
        if (_factory is not null)
        {
            await _factory.DisposeAsync();
            _factory = null;
        }
    }

    /// <summary>Creates a client that sends the admin token, or no token.</summary>
    public HttpClient CreateClient(bool admin = true)
    {
        var client = new HttpClient(new ContractHandler()) { BaseAddress = BaseAddress };
        if (admin)
        {
            client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", ApiFactory.AdminToken);
        }

        return client;
    }

    /// <summary>Creates a client without a token whose requests appear to come from this IP address.</summary>
    public HttpClient CreateClientFromIpAddress(string address)
    {
        // Send the address in a test-only header. Connecting from another loopback address, such as 127.0.0.2, does not
        // work on macOS.
        var client = CreateClient(admin: false);
        client.DefaultRequestHeaders.Add(ClientAddressHeader, address);
        return client;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        Directory.Delete(DataPath, recursive: true);
    }

    private sealed class Factory(ApiServer server) : ApiFactory(server.DataPath)
    {
        private protected override bool UsesKestrel => true;

        protected override void AddTestServices(IServiceCollection services)
        {
            base.AddTestServices(services);
            services.AddSingleton<ILoggerProvider>(new LogRecorder(server._log));
            services.AddSingleton<IStartupFilter, ClientAddressFilter>();
            server._configureServices(services);
        }
    }

    private sealed class ClientAddressFilter : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
            {
                app.Use(
                    (http, rest) =>
                    {
                        if (IPAddress.TryParse(http.Request.Headers[ClientAddressHeader].ToString(), out var address))
                        {
                            http.Connection.RemoteIpAddress = address;
                        }

                        return rest(http);
                    }
                );
                next(app);
            };
    }

    private sealed class LogRecorder(ConcurrentQueue<string> lines) : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => lines.Enqueue($"{logLevel}: {formatter(state, exception)} {exception}");

        public void Dispose()
        {
            // Keep the recorded lines, so that they are still available after a restart.
        }
    }
}
