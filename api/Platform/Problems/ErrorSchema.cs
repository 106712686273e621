using Microsoft.OpenApi;

namespace Actors.Api.Problems;

/// <summary>Describes an error body in the OpenAPI document. A module registers the schemas that it defines.</summary>
public sealed record ErrorSchema(
    string Name,
    string Description,
    params IReadOnlyList<(string Name, JsonSchemaType Type)> Members
)
{
    public static ErrorSchema ProblemDetails { get; } =
        new(
            "Problem",
            "Problem details (RFC 9457).",
            ("type", JsonSchemaType.String),
            ("title", JsonSchemaType.String),
            ("status", JsonSchemaType.Integer),
            ("detail", JsonSchemaType.String),
            ("code", JsonSchemaType.String),
            ("traceId", JsonSchemaType.String),
            ("errors", JsonSchemaType.Object)
        );

    /// <summary>The errors of the routes that Publik calls.</summary>
    public static ErrorSchema Passerelle { get; } =
        new(
            "Refusal",
            "An error in the envelope format of Passerelle.",
            ("err", JsonSchemaType.Integer),
            ("err_class", JsonSchemaType.String),
            ("err_desc", JsonSchemaType.String),
            ("data", JsonSchemaType.Null)
        );
}
