namespace Actors.Api.Hubs;

/// <summary>
/// Creates hub exceptions. Each message starts with the error code that an HTTP response would have for the same
/// problem. The messages are in English, because only programs read them.
/// </summary>
public static class HubProblems
{
    public static HubException CreateException(Problem problem, LocalizableText? detail = null) =>
        new($"{problem.Code}: {detail ?? problem.Title}");
}
