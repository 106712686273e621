using System.Net.Mime;
using Microsoft.OpenApi;

namespace Actors.Api.Printing;

/// <summary>Describes the statuses for which print-api has two different bodies.</summary>
internal static class PrintApiDescriptions
{
    /// <summary>Declares the 422 response of <see cref="PrintApiRequestBodies"/>.</summary>
    public static RouteHandlerBuilder ProducesPrintApiValidationErrors(this RouteHandlerBuilder route) =>
        route
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity)
            .AlsoProduces(StatusCodes.Status422UnprocessableEntity, CreateValidationSchema);

    /// <summary>Declares that the body of an already declared status can be a bare true or false instead.</summary>
    public static RouteHandlerBuilder AlsoProducesBoolean(this RouteHandlerBuilder route, int status) =>
        route.AlsoProduces(status, () => new() { Type = JsonSchemaType.Boolean });

    private static RouteHandlerBuilder AlsoProduces(
        this RouteHandlerBuilder route,
        int status,
        Func<OpenApiSchema> createSchema
    ) =>
        route.AddOpenApiOperationTransformer(
            (operation, _, _) =>
            {
                var response = operation.Responses![status.ToString(CultureInfo.InvariantCulture)];
                var json = (OpenApiMediaType)response.Content![MediaTypeNames.Application.Json];
                json.Schema = new OpenApiSchema { AnyOf = [json.Schema!, createSchema()] };
                return Task.CompletedTask;
            }
        );

    private static OpenApiSchema CreateValidationSchema()
    {
        var nameOrIndex = new OpenApiSchema { Type = JsonSchemaType.String | JsonSchemaType.Integer };
        var error = CreateObject(
            ("loc", new() { Type = JsonSchemaType.Array, Items = nameOrIndex }),
            ("msg", new() { Type = JsonSchemaType.String }),
            ("type", new() { Type = JsonSchemaType.String })
        );
        return CreateObject(("detail", new() { Type = JsonSchemaType.Array, Items = error }));
    }

    private static OpenApiSchema CreateObject(params (string Name, OpenApiSchema Schema)[] members) =>
        new()
        {
            Type = JsonSchemaType.Object,
            Required = members.Select(member => member.Name).ToHashSet(StringComparer.Ordinal),
            Properties = members.ToDictionary(member => member.Name, IOpenApiSchema (member) => member.Schema),
        };
}
