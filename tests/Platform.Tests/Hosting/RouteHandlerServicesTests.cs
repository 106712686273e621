using Microsoft.AspNetCore.Routing;
using RouteHandlerServices = Microsoft.AspNetCore.Http.Generated.RouteHandlerServices;

namespace Actors.Platform.Tests.Hosting;

public sealed class RouteHandlerServicesTests(ApiFactory api) : IClassFixture<ApiFactory>
{
    /// <summary>Fails if the generator of a new SDK calls ASP.NET Core's class again, which slows the start.</summary>
    [Fact]
    public void GeneratedRoute_AfterTheStart_HasADeferredDelegate()
    {
        var endpoints = api.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>();
        var health = endpoints.Single(endpoint => endpoint.RoutePattern.RawText == "/healthz");

        var closure = health.RequestDelegate?.Method.DeclaringType;

        Assert.Equal(typeof(RouteHandlerServices), closure?.DeclaringType);
    }
}
