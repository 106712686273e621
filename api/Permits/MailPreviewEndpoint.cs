using System.Net.Mime;

namespace Actors.Api.Permits;

/// <summary>Mails as they will look, filled in with examples.</summary>
internal static class MailPreviewEndpoint
{
    // a mail may have styles and pictures, and an operator's template anything; it must do nothing in the name of this site
    private const string Policy =
        "default-src 'none'; style-src 'unsafe-inline'; img-src https: data:; frame-ancestors 'none'; sandbox";

    private static string Names => string.Join(", ", MailTemplates.Kinds.Select(kind => kind.Name));

    public static void MapMailPreview(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/mails/{template}/preview", Preview)
            .RequireScope(Scopes.PermitsRead)
            .WithName("previewMail")
            .WithSummary($"A mail filled in with an example, as html (the default) or text: {Names}.")
            .Produces<string>(StatusCodes.Status200OK, MediaTypeNames.Text.Html, MediaTypeNames.Text.Plain)
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status404NotFound);

    private static IResult Preview(string template, MailTemplates templates, HttpContext http, string format = "html")
    {
        if (format is not ("html" or "text"))
        {
            return Problem.Invalid.ToResult(new Dictionary<string, string[]> { ["format"] = ["html or text."] });
        }

        if (MailTemplates.Find(template) is not { } kind)
        {
            return Problem.NotFound.ToResult($"There is no mail '{template}'; there are {Names}.");
        }

        var mail = templates.Render(kind.Name, kind.Example());
        http.Response.Headers.ContentSecurityPolicy = Policy;
        return format == "html"
            ? Results.Text(mail.Html, MediaTypeNames.Text.Html, Encoding.UTF8)
            : Results.Text($"Subject: {mail.Subject}\n\n{mail.Text}", MediaTypeNames.Text.Plain, Encoding.UTF8);
    }
}
