using Actors.Api.Pages;
using Actors.Api.Settings;
using Actors.Silo.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Hosting;

namespace Actors.ApiKit;

/// <summary>Runs the platform with only the modules of <see cref="TestProduct"/>.</summary>
internal sealed class ModuleApi : IRunningApi
{
    private readonly WebApplication _app;

    public ModuleApi(ApiStartOptions options)
    {
        var settings = options.Settings.Select(setting => $"--{setting.Key}={setting.Value}");
        var builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions
            {
                Args = ["--HostBuilder:ReloadConfigOnChange=false", .. settings],
                ContentRootPath = AppContext.BaseDirectory,
                WebRootPath = StaticPages.WebRootPath,
            }
        );
        if (builder.AddSettings(TestProduct.Modules) is { Count: > 0 } problems)
        {
            throw new InvalidOperationException(string.Join('\n', problems));
        }

        builder.AddLogs();
        builder.AddActors(TestProduct.Modules, isServing: true);
        if (!options.UsesKestrel)
        {
            builder.WebHost.UseTestServer();
        }

        options.ConfigureServices(builder.Services);
        _app = builder.Build();
        _app.UseActors();
        _app.MapActors();
        _app.Start();
    }

    public IServiceProvider Services => _app.Services;

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync(CancellationToken.None);
        await _app.DisposeAsync();
    }
}
