using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>Describes the token and the scopes that an operation requires.</summary>
internal sealed class SecurityTransformer : IOpenApiOperationTransformer
{
    private const string TokenDescription =
        "An API token, created with POST /api/tokens or the command 'token create'.";

    public Task TransformAsync(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        var required = metadata.OfType<RequiredScope>().Distinct().ToList();
        operation.Security ??= [];
        if (required.Count > 0)
        {
            var scopeList = string.Join(" and ", required.Select(DescribeScope));
            operation.Description = $"{operation.Description}\n\nRequires a token with scope {scopeList}.".TrimStart();
        }

        if (required.Count > 0 || metadata.OfType<AuthorizationPolicy>().Any())
        {
            var scheme = AddScheme(context.Document!, TokenAuthenticationHandler.SchemeName, TokenDescription);
            operation.Security = [new() { [scheme] = required.ConvertAll(item => item.Scope) }];
        }

        if (metadata.OfType<RequiresModuleToken>().LastOrDefault() is { } token)
        {
            var scheme = AddScheme(context.Document!, token.Scheme.Name, token.Scheme.Description);
            operation.Security = [new() { [scheme] = [] }];
        }

        return Task.CompletedTask;
    }

    private static string DescribeScope(RequiredScope required) =>
        required.Alternative is null ? $"`{required.Scope}`" : $"`{required.Scope}` or `{required.Alternative}`";

    private static OpenApiSecuritySchemeReference AddScheme(OpenApiDocument document, string name, string description)
    {
        document.AddComponent(
            name,
            new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.Http,
                Scheme = "bearer",
                Description = description,
            }
        );
        return new(name, document);
    }
}
