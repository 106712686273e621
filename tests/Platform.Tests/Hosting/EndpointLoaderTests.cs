using Actors.Api.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Hosting;

namespace Actors.Platform.Tests.Hosting;

public sealed class EndpointLoaderTests
{
    private readonly EndpointLoader _loader = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Start_WithConcurrentServices_ServesEndpointsThatWereBuiltOnce()
    {
        await using var app = CreateApp();
        var builds = 0;
        _loader.Begin(app, routes =>
            routes.MapGet("/", http => http.Response.WriteAsync("served", http.RequestAborted)).Add(_ => builds++)
        );

        await app.StartAsync(Cancellation);

        using var client = app.GetTestClient();
        Assert.Equal("served", await client.GetStringAsync("/", Cancellation));
        Assert.Equal(1, builds);
    }

    [Fact]
    public async Task Start_WhenMappingFails_ThrowsItsException()
    {
        await using var app = CreateApp();
        _loader.Begin(app, _ => throw new FormatException("Invalid route."));

        await Assert.ThrowsAsync<FormatException>(() => app.StartAsync(Cancellation));
    }

    private WebApplication CreateApp()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting().AddAuthorization().AddSingleton<IStartupFilter>(_loader);
        builder.Services.Configure<HostOptions>(host => host.ServicesStartConcurrently = true);
        return builder.Build();
    }
}
