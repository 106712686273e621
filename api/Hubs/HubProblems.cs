namespace Actors.Api.Hubs;

/// <summary>Creates hub exceptions whose message starts with the same error code as the HTTP problem.</summary>
internal static class HubProblems
{
    public static HubException CreateException(Problem problem, string? detail = null) =>
        new($"{problem.Code}: {detail ?? problem.Title}");
}
