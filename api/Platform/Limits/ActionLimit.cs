namespace Actors.Api.Limits;

/// <summary>How often one token or user can perform a kind of action in ten minutes.</summary>
/// <param name="Name">The name of the counter. Actions with the same name share the limit.</param>
public sealed record ActionLimit(string Name, int Max, Problem Problem)
{
    private static readonly Problem s_tooManySearches = new(
        "too_many_searches",
        429,
        Translatable("You have searched too often. Try again in a few minutes.")
    );

    private static readonly Problem s_tooManyRequests = new(
        "too_many_requests",
        429,
        Translatable("You have done this too often. Try again in a few minutes.")
    );

    public static ActionLimit ForSearches(string name, int max) => new(name, max, s_tooManySearches);

    public static ActionLimit ForRequests(string name, int max) => new(name, max, s_tooManyRequests);
}
