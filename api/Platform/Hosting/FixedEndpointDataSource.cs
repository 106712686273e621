using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.Primitives;

namespace Actors.Api.Hosting;

/// <summary>A group of routes that never changes, and whose endpoints are therefore built only once.</summary>
/// <remarks>Authorization and routing would otherwise each build them.</remarks>
internal sealed class FixedEndpointDataSource : EndpointDataSource, IEndpointRouteBuilder
{
    private readonly IEndpointRouteBuilder _parent;
    private readonly Lazy<Endpoint[]> _endpoints;

    public FixedEndpointDataSource(IEndpointRouteBuilder parent, Action<IEndpointRouteBuilder> map)
    {
        _parent = parent;
        _endpoints = new(() =>
        {
            map(this);
            return [.. DataSources.SelectMany(source => source.Endpoints)];
        });
    }

    public ICollection<EndpointDataSource> DataSources { get; } = [];

    public IServiceProvider ServiceProvider => _parent.ServiceProvider;

    public override IReadOnlyList<Endpoint> Endpoints => _endpoints.Value;

    public IApplicationBuilder CreateApplicationBuilder() => _parent.CreateApplicationBuilder();

    public override IChangeToken GetChangeToken() => NullChangeToken.Singleton;

    /// <summary>Builds the endpoints while Orleans starts. The next read waits, and throws any failure.</summary>
    public void Preload() => Task.Run(() => Endpoints, CancellationToken.None).Ignore();
}
