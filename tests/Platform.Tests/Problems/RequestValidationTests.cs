using System.ComponentModel.DataAnnotations;
using System.Reflection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Validation;

namespace Actors.Platform.Tests.Problems;

public sealed class RequestValidationTests(SharedApiFactory api)
{
    /// <summary>Fails if a module does not call <c>AddValidation()</c>, or if a request type is not public.</summary>
    [Fact]
    public void BoundBodies_WithValidationAttributes_AreKnownToTheValidator()
    {
        var options = api.Services.GetRequiredService<IOptions<ValidationOptions>>().Value;
        var endpoints = api.Services.GetRequiredService<EndpointDataSource>().Endpoints;

        var bodies = endpoints.SelectMany(GetBoundBodies).Where(HasValidationAttributes).ToList();

        Assert.NotEmpty(bodies);
        Assert.All(bodies, body => Assert.True(options.TryGetValidatableTypeInfo(body, out _), body.Name));
    }

    private static IEnumerable<Type> GetBoundBodies(Endpoint endpoint)
    {
        var accepted = endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType;
        var parameters = endpoint.Metadata.GetMetadata<MethodInfo>()?.GetParameters() ?? [];
        return parameters.Select(parameter => parameter.ParameterType).Where(type => type == accepted);
    }

    private static bool HasValidationAttributes(Type type) =>
        type.GetProperties().Any(property => property.IsDefined(typeof(ValidationAttribute)));
}
