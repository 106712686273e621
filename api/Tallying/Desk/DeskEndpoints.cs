namespace Actors.Api.Tallying;

/// <summary>The search endpoint of the check-in desk.</summary>
internal static class DeskEndpoints
{
    public static void MapDesk(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/campaigns/{slug}/desk/search", SearchAsync)
            .RequireCampaignScope(TallyScopes.Desk)
            .WithTags("Campaigns")
            .WithName("searchAtDesk")
            .WithSummary("Finds up to 10 attendees for checking them in or out.")
            .WithDescription($"Each token can search {DeskService.MaxSearches} times in ten minutes.")
            .WithExample("""{"search":"Lovelace"}""")
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);

    private static Task<DeskSearchResponse> SearchAsync(
        Caller caller,
        DeskService desk,
        string slug,
        DeskSearchRequest body,
        CancellationToken cancellationToken
    ) => desk.SearchAtDeskAsync(caller, slug, body.Search, cancellationToken);
}
