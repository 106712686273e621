using Actors.Api.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.TestHost;

namespace Actors.Platform.Tests.Hosting;

public sealed class FixedEndpointDataSourceTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Start_AfterPreloading_ServesEndpointsThatWereBuiltOnce()
    {
        var builds = 0;
        await using var app = CreateApp(_ => builds++);

        await app.StartAsync(Cancellation);

        using var client = app.GetTestClient();
        Assert.Equal("served", await client.GetStringAsync("/", Cancellation));
        Assert.Equal(1, builds);
    }

    [Fact]
    public async Task Start_WhenAnEndpointCannotBeBuilt_ThrowsItsException()
    {
        await using var app = CreateApp(_ => throw new FormatException("Invalid route."));

        await Assert.ThrowsAsync<FormatException>(() => app.StartAsync(Cancellation));
    }

    private static WebApplication CreateApp(Action<EndpointBuilder> convention)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseTestServer();
        builder.Services.AddRouting().AddAuthorization();
        var app = builder.Build();
        var routes = new FixedEndpointDataSource(app, group =>
            group.MapGet("/", http => http.Response.WriteAsync("served", http.RequestAborted)).Add(convention)
        );
        ((IEndpointRouteBuilder)app).DataSources.Add(routes);
        routes.Preload();
        return app;
    }
}
