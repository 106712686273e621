using System.Collections.Concurrent;
using Actors.Privacy;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Actors.ApiKit.Simulation;

/// <summary>The real product that one history runs on, with what an operator can do to it.</summary>
internal sealed class Installation(HostClock clock, string[] settings) : IAsyncDisposable
{
    private readonly SimulatedDatabase _database = new();
    private ApiServer? _server;
    private byte[]? _backup;

    public Uri BaseAddress => _server!.BaseAddress;

    public IServiceProvider Services => _server!.Services;

    public bool WasRestored { get; private set; }

    public bool HasBackup => _backup is not null;

    /// <summary>The errors that the product has logged.</summary>
    public ConcurrentQueue<string> Errors { get; } = new();

    /// <summary>The routes that have been requested, named as in <see cref="ChangingOperations"/>.</summary>
    public ConcurrentQueue<string> Routes { get; } = new();

    public async Task StartAsync(Action<IServiceCollection> configure)
    {
        await _database.CreateAsync();
        _server = new ApiServer(services =>
        {
            clock.AddTo(services);
            _database.AddTo(services);
            services.AddLogging(logging => logging.ClearProviders().AddProvider(new ErrorRecorder(Errors)));
            services.AddSingleton<IStartupFilter>(new RouteRecorder(Routes));
            configure(services);
        });
        await RestartAsync();
    }

    public Task DeactivateGrainsAsync() =>
        Services
            .GetRequiredService<IGrainFactory>()
            .GetGrain<IManagementGrain>(0)
            .ForceActivationCollection(TimeSpan.Zero);

    public Task RestartAsync() => _server!.RestartAsync([$"--Public:Url={BaseAddress}", .. settings]);

    public async Task BackUpAsync()
    {
        using var file = new MemoryStream();
        await new BackupWriter(GetData(), passphrase: null, new(), clock).WriteAsync(file, World.Cancellation);
        _backup = file.ToArray();
    }

    /// <summary>Does what <c>actors restore --replace</c> does, between a stop and a start.</summary>
    public async Task RestoreAsync()
    {
        var periods = Services.GetServices<RetentionRule>().ToDictionary(rule => rule.Name, rule => rule.Default);
        var restorer = new BackupRestorer(GetData(), passphrase: null, new() { DefaultPeriods = periods }, clock);
        await _server!.StopAsync();
        using var file = new MemoryStream(_backup!);
        await restorer.RestoreAsync(file, replace: true, World.Cancellation);
        WasRestored = true;
        await RestartAsync();
        await Services.GetRequiredService<RestoreGate>().WaitAsync(World.Cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await _server.DisposeAsync();
            LoopbackPorts.Release(BaseAddress.Port);
        }

        await _database.DisposeAsync();
    }

    private BackupSource GetData()
    {
        var schemas = TestModules.All.GetSchemas();
        var uploads = UploadStorage.Find(schemas)?.GetFolder(Services);
        return new(schemas, _server!.DataPath, _database.ConnectionString, uploads);
    }

    private sealed class RouteRecorder(ConcurrentQueue<string> routes) : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app => next(app.Use(RecordAsync));

        private Task RecordAsync(HttpContext http, RequestDelegate next)
        {
            http.Response.OnStarting(() =>
            {
                routes.Enqueue(ChangingOperations.NameRoute(http.Request.Method, http.GetEndpoint()));
                return Task.CompletedTask;
            });
            return next(http);
        }
    }

    private sealed class ErrorRecorder(ConcurrentQueue<string> errors) : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Error;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (IsEnabled(logLevel))
            {
                errors.Enqueue($"{formatter(state, exception)} {exception}");
            }
        }

        public void Dispose() { }
    }
}
