using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Sources;

/// <summary>Endpoints with which staff manage a campaign's sign-up.</summary>
internal static class SignUpStaffEndpoints
{
    public static void MapSignUpsForStaff(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Campaigns");
        campaign
            .MapGet("sign-up", GetAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("getSignUpSettings")
            .WithSummary("Returns the sign-up settings, the public link, and the places that are taken, held and free.")
            .WithDescription("With sessions, the places are those of `sessionId`, by default the current or next one.");
        campaign
            .MapPut("sign-up", (Caller caller, SignUpSettingsService settings, string slug, SignUpSettingsBody body) =>
                settings.SaveSignUpSettingsAsync(caller, slug, body)
            )
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("saveSignUpSettings")
            .WithAuditAction(TallyAudit.SaveSignUpSettings)
            .WithSummary("Replaces the sign-up settings, and so publishes or unpublishes the page.")
            .WithDescription("A higher limit sends offers to the waiting list at once. A lower one cancels no ticket.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPost("sign-up/preview", PreviewAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("previewSignUpSettings")
            .WithAuditAction(TallyAudit.PreviewSignUpSettings)
            .WithSummary("Returns the consequences of new sign-up settings, without saving them.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapGet("sign-ups", ListAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("listSignUps")
            .WithAuditAction(TallyAudit.ListSignUps)
            .WithSummary(
                "Lists the sign-ups with their answers. With `state=waiting`, it is the waiting list in order."
            );
        campaign
            .MapPost("sign-ups/{id}/give-place", GivePlaceAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("givePlace")
            .WithAuditAction(TallyAudit.GivePlace)
            .WithSummary("Books a waiting party out of turn, even beyond the limit, and emails its tickets.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("sign-ups/{id}", RemoveAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("removeSignUp")
            .WithAuditAction(TallyAudit.RemoveSignUp)
            .WithSummary("Deletes a sign-up that has no tickets, such as one on the waiting list.")
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static Task<SignUpOverview> GetAsync(
        Caller caller,
        SignUpSettingsService settings,
        string slug,
        Guid? sessionId,
        CancellationToken cancellationToken
    ) => settings.GetAsync(caller, slug, sessionId, cancellationToken);

    private static Task<SignUpChangePreview> PreviewAsync(
        Caller caller,
        SignUpSettingsService settings,
        string slug,
        SignUpSettingsBody body,
        HttpContext http
    )
    {
        var language = http.GetStaffApiLanguage();
        return settings.PreviewAsync(caller, slug, body, language, http.RequestAborted);
    }

    private static Task<ListPage<SignUpLine>> ListAsync(
        Caller caller,
        SignUpListService signUps,
        string slug,
        string? state,
        Guid? sessionId,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    ) => signUps.ListSignUpsAsync(caller, slug, sessionId, ParseStates(state), query, cancellationToken);

    private static async Task<NoContent> RemoveAsync(Caller caller, SignUpListService signUps, string slug, string id)
    {
        await signUps.RemoveSignUpAsync(caller, slug, RouteValues.ParseUuid(id, Problem.NotFound));
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> GivePlaceAsync(
        Caller caller,
        SignUpListService signUps,
        string slug,
        string id
    )
    {
        await signUps.GivePlaceAsync(caller, slug, RouteValues.ParseUuid(id, Problem.NotFound));
        return TypedResults.NoContent();
    }

    private static SignUpState[] ParseStates(string? state)
    {
        var byName = Enum.GetValues<SignUpState>()
            .ToDictionary(value => JsonNamingPolicy.CamelCase.ConvertName(value.ToString()), StringComparer.Ordinal);
        return state switch
        {
            null or "" => [],
            _ when byName.TryGetValue(state, out var known) => [known],
            _ => throw ProblemException.ForField(
                "state",
                Translatable("Choose one of these states: {states}.", string.Join(", ", byName.Keys))
            ),
        };
    }
}
