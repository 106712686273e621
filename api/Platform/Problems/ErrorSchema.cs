using Microsoft.OpenApi;

namespace Actors.Api.Problems;

/// <summary>Describes the error body of a foreign protocol in its OpenAPI document.</summary>
public sealed record ErrorSchema(
    string Name,
    string Description,
    params IReadOnlyList<(string Name, JsonSchemaType Type)> Members
)
{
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
