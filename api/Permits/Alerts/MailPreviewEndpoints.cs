using System.Net.Mime;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Permits;

/// <summary>The endpoints that preview mail templates with example data.</summary>
internal static class MailPreviewEndpoints
{
    // A custom template can contain any HTML. This Content-Security-Policy allows styles and images, but sandboxes the
    // page so that it cannot run scripts with the viewer's session.
    private const string ContentSecurityPolicy =
        "default-src 'none'; style-src 'unsafe-inline'; img-src https: data:; frame-ancestors 'none'; sandbox";

    private static string TemplateNames => string.Join(", ", MailTemplates.Kinds.Select(kind => kind.Name));

    public static void MapMailPreview(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/mails/{template}/preview", PreviewHtmlAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("previewMail")
            .WithSummary(
                $"Renders a mail template with example data, as HTML. Templates: {TemplateNames}. "
                    + "With `current=true`, the last two have the office's own figures, in its default language."
            )
            .ProducesFile(MediaTypeNames.Text.Html);
        app.MapGet("/api/mails/{template}/preview.txt", PreviewTextAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("previewMailText")
            .WithSummary($"Renders a mail template's subject and text with example data. Templates: {TemplateNames}.")
            .ProducesFile(MediaTypeNames.Text.Plain);
    }

    private static async Task<ContentHttpResult> PreviewHtmlAsync(
        HttpContext http,
        MailTemplates templates,
        MailLayout layout,
        DossierSourceStore source,
        Caller caller,
        ReportMailService reports,
        string template,
        string? language,
        bool current = false
    )
    {
        var content =
            current && template is PermitMailer.ReportTemplate or PermitMailer.DashboardTemplate
                ? await reports.ComposeAsync(caller, template, http.RequestAborted)
                : await RenderAsync(http, templates, source, template, language);
        return CreateSandboxedResult(
            http,
            MailBuilder.GetStandaloneHtml(layout.Apply(content)),
            MediaTypeNames.Text.Html
        );
    }

    private static async Task<ContentHttpResult> PreviewTextAsync(
        HttpContext http,
        MailTemplates templates,
        MailLayout layout,
        DossierSourceStore source,
        string template,
        string? language
    )
    {
        var mail = layout.Apply(await RenderAsync(http, templates, source, template, language));
        return CreateSandboxedResult(http, $"Subject: {mail.Subject}\n\n{mail.Text}", MediaTypeNames.Text.Plain);
    }

    private static async Task<OutgoingMail> RenderAsync(
        HttpContext http,
        MailTemplates templates,
        DossierSourceStore source,
        string template,
        string? requestedLanguage
    )
    {
        var kind = MailTemplates.FindKind(template)
            ?? throw new ProblemException(
                Problem.NotFound,
                Translatable("There is no mail template '{template}'. Use one of: {names}.", template, TemplateNames)
            );
        var language = http.GetDocumentLanguage(requestedLanguage, area: null);
        var mapping = await source.ReadMappingAsync(http.RequestAborted);
        var values = kind.CreateExampleValues(language);
        var organisation = http.RequestServices.GetRequiredService<OrganisationProvider>().Current;
        var content = templates.Render(kind.Name, values, language, mapping.IsForWorkPermits(), organisation);
        return new OutgoingMail("preview", [], content.Subject, content.Text)
        {
            Html = content.Html,
            Language = language.Code,
        };
    }

    private static ContentHttpResult CreateSandboxedResult(HttpContext http, string content, string mediaType)
    {
        http.Response.Headers.ContentSecurityPolicy = ContentSecurityPolicy;
        return TypedResults.Text(content, mediaType, Encoding.UTF8);
    }
}
