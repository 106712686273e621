using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Hosting;

namespace Actors.ApiKit;

/// <summary>Runs the API's <c>Program</c> in the test process.</summary>
/// <typeparam name="TProgram">Identifies the API assembly.</typeparam>
internal sealed class ProgramApi<TProgram>(ApiStartOptions options) : WebApplicationFactory<TProgram>, IRunningApi
    where TProgram : class
{
    private Task _hostDisposed = Task.CompletedTask;

    public static ProgramApi<TProgram> Start(ApiStartOptions options)
    {
        var api = new ProgramApi<TProgram>(options);
        if (options.UsesKestrel)
        {
            api.UseKestrel();
        }

        api.StartServer();
        return api;
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        // The API's Main method disposes the host on its own thread, and may still be doing so.
        await _hostDisposed;
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        builder.ConfigureServices(services => services.AddSingleton<DisposalSignal>());
        builder.ConfigureTestServices(options.ConfigureServices);
        foreach (var (name, value) in options.Settings)
        {
            builder.UseSetting(name, value);
        }
    }

    protected override IHost CreateHost(IHostBuilder builder)
    {
        var host = builder.Build();
        // Resolve DisposalSignal before the host starts and opens the database. Services are disposed in reverse order
        // of creation, so the signal fires only after the database has closed.
        var signal = host.Services.GetRequiredService<DisposalSignal>();
        host.Start();
        _hostDisposed = signal.Disposed;
        return host;
    }

    private sealed class DisposalSignal : IDisposable
    {
        private readonly TaskCompletionSource _source = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Disposed => _source.Task;

        public void Dispose() => _source.TrySetResult();
    }
}
