using Actors.Silo.Telemetry;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>Gives each document its title and introduction.</summary>
internal sealed class IntroductionTransformer(OrganisationProvider organisation, IEnumerable<ApiTopic> topics)
    : IOpenApiDocumentTransformer
{
    private const string Conventions = """
        - An object's own identifier is `id`. Another object's is `certificateId`, `readerId` and so on.
        - Lists take `offset` and `limit`, and return `{items, total}`. Logs and feeds take `cursor` and `limit`, and
          return `{items, cursor}`.
        - A creation answers 201 with `Location`, a deletion 204, and long work 202 with its status URL in `Location`.
        - A request with an unknown member is refused. Responses can gain members in a minor version.
        - Errors are problem details (RFC 9457) with a stable `code`. A 400 names the wrong fields in `errors`.
          A browser that asks for `text/html` gets an error page instead.
        """;

    private const string ForeignIntroduction = """
        These routes keep the formats of the projects that Actors implements, so that their clients work with it.
        Everything else is in the API of Actors, which /openapi/v1.json describes. At /docs, the list at the top has
        one part of it for each module. A browser that asks for `text/html` gets errors as a page.
        """;

    public Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var subjects = string.Join(", ", topics.Select(topic => topic.Text));
        document.Info = new OpenApiInfo
        {
            Title = organisation.Current.Name,
            Version = ProgramVersion.Text,
            Description = context.DocumentName switch
            {
                ApiDocs.ForeignProtocols => ForeignIntroduction,
                ApiDocs.OwnApi => $"The back end of a public counter: {subjects}.\n\n{Conventions}",
                var part => $"One part of the API that /openapi/v1.json describes: {part}.\n\n{Conventions}",
            },
        };

        // The URL is relative, so that one cached document serves every host name of the installation.
        document.Servers = [new() { Url = "/" }];
        return Task.CompletedTask;
    }
}
