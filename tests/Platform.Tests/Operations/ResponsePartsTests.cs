using System.Text.Json.Schema;
using Actors.Api.Formats;
using Microsoft.AspNetCore.Http.Json;

namespace Actors.Platform.Tests.Operations;

public sealed class ResponsePartsTests
{
    [Fact]
    public void AddResponsePart_TwoParts_AddsTheirPropertiesToTheJsonAndItsSchema()
    {
        var services = new ServiceCollection();
        services.AddResponsePart<Sample, Counted>();
        services.AddResponsePart<Sample, Noted>();
        using var provider = services.BuildServiceProvider();
        var options = provider.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;

        var response = new Sample("a").With(new Counted(1)).With(new Noted(Note: null)).With(new Counted(2));

        Assert.Equal("""{"name":"a","count":2,"note":null}""", JsonSerializer.Serialize(response, options));
        var properties = options.GetJsonSchemaAsNode(typeof(Sample))["properties"]!.AsObject();
        Assert.Equal("name count note", string.Join(' ', properties.Select(property => property.Key)));
    }

    private sealed record Sample(string Name) : ExtensibleResponse;

    private sealed record Counted(int Count);

    private sealed record Noted(string? Note);
}
