using System.Net.Mime;

namespace Actors.Api.Permits;

/// <summary>The endpoint that previews mail templates with example data.</summary>
internal static class MailPreviewEndpoint
{
    // A custom template can contain any HTML. This Content-Security-Policy allows styles and images, but sandboxes the
    // page so that it cannot run scripts with the viewer's session.
    private const string ContentSecurityPolicy =
        "default-src 'none'; style-src 'unsafe-inline'; img-src https: data:; frame-ancestors 'none'; sandbox";

    private static string TemplateNames => string.Join(", ", MailTemplates.Kinds.Select(kind => kind.Name));

    public static void MapMailPreview(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/mails/{template}/preview", PreviewAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("previewMail")
            .WithSummary(
                $"Renders a mail template with example data, as html (default) or text. Templates: {TemplateNames}."
            )
            .Produces<string>(StatusCodes.Status200OK, MediaTypeNames.Text.Html, MediaTypeNames.Text.Plain)
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status404NotFound);

    private static async Task<IResult> PreviewAsync(
        string template,
        MailTemplates templates,
        MailLayout layout,
        DossierSourceStore source,
        HttpContext http,
        string format = "html"
    )
    {
        if (format is not ("html" or "text"))
        {
            throw new ProblemException(
                new Dictionary<string, LocalizableText[]> { ["format"] = [Translatable("Must be html or text.")] }
            );
        }

        if (MailTemplates.FindKind(template) is not { } kind)
        {
            return Problem.NotFound.ToResult(
                Translatable("There is no mail template '{template}'. Use one of: {names}.", template, TemplateNames)
            );
        }

        var language = http.GetDocumentLanguage("permit");
        var mapping = await source.ReadMappingAsync(http.RequestAborted);
        var values = kind.CreateExampleValues(language);
        var content = templates.Render(kind.Name, values, language, mapping.IsForWorkPermits());
        var mail = layout.Apply(
            new OutgoingMail("preview", [], content.Subject, content.Text)
            {
                Html = content.Html,
                Language = language.Code,
            }
        );
        http.Response.Headers.ContentSecurityPolicy = ContentSecurityPolicy;
        return format == "html"
            ? Results.Text(MailLayout.GetStandaloneHtml(mail), MediaTypeNames.Text.Html, Encoding.UTF8)
            : Results.Text($"Subject: {mail.Subject}\n\n{mail.Text}", MediaTypeNames.Text.Plain, Encoding.UTF8);
    }
}
