using Microsoft.AspNetCore.Components;

namespace Actors.Api.Pages;

/// <summary>A response that is a public page.</summary>
/// <remarks>Each page returns one from a static <c>Create</c> method, so the compiler checks its parameters.</remarks>
public sealed record PageResult(Language Language, RenderFragment Content, int Status = StatusCodes.Status200OK)
    : IResult
{
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var organisation = httpContext.RequestServices.GetRequiredService<OrganisationProvider>().Current;
        var html = await PageRenderer.RenderAsync(new(Language, organisation, httpContext.Response), Content);
        await Results.Content(html, BrandedPages.HtmlContentType, statusCode: Status).ExecuteAsync(httpContext);
    }
}
