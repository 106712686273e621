using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Printing;

/// <summary>Who may print.</summary>
internal static class MemberEndpoints
{
    private const int MaxListBytes = 32 << 20;
    private const int MaxMembers = 200_000;
    private const int MaxText = 250;
    private const int PageSize = 100;
    private const int MaxPageSize = 1_000;

    public static void MapMembers(this IEndpointRouteBuilder print)
    {
        print.MapPost("/is_union_member", PutAsync).WithName("putMembers")
            .WithSummary("Puts members in, each in place of those that have one of its numbers; all or none.")
            .RequireScope(Scopes.PrintUserCreate).RequireScope(Scopes.PrintUserUpdate).RequireScope(Scopes.PrintUserDelete)
            .WithMetadata(new RequestSizeLimitAttribute(MaxListBytes)).WithExample(PrintExamples.Members, PrintExamples.MembersAnswer);
        print.MapGet("/is_union_member", FindAsync).WithName("findMember").WithSummary("Whether somebody may print.").Produces(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status429TooManyRequests);
    }

    public static void MapMemberList(this IEndpointRouteBuilder api)
    {
        api.MapGet("/members", ListAsync).RequireScope(Scopes.PrintUserUpdate).WithName("listMembers").WithSummary("Members, in pages.")
            .Produces<MemberPage>();
        api.MapDelete("/members/{number}", DeleteAsync).RequireScope(Scopes.PrintUserDelete).WithName("deleteMember")
            .WithSummary("Forgets the members that have this union or student number, else the only one who has it but for blanks, dashes and leading zeros.")
            .Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> PutAsync(HttpContext http, Caller caller, PrintService print)
    {
        var body = await PrintBodies.ReadAsync<MembersBody>(http, MaxListBytes);
        var count = await print.PutMembersAsync(
            caller, [.. body.Users!.Select(static user => new NewMember(Normalize(user!.Username!), NumberOf(user.UnionNumber), NumberOf(user.StudentNumber)))],
            http.RequestAborted);
        return SnakeJson.Of(new { Status = "ok", count });
    }

    private static async Task<IResult> FindAsync(HttpContext http, MemberLookup members, string? surname, string? number, string? v)
    {
        if (string.IsNullOrWhiteSpace(surname) || string.IsNullOrWhiteSpace(number))
        {
            throw PrintBodies.Wrong(new BodyFault(["query", string.IsNullOrWhiteSpace(surname) ? "surname" : "number"], PrintBodies.Missing, "missing"));
        }

        var guess = await members.FindAsync(http, surname, number);
        var found = guess.Value;
        if (v == "1")
        {
            // a bot takes any object for a yes, whatever the status
            http.SetRetryAfter(guess.Wait);
            return SnakeJson.Of(found is not null, guess.Wait is null ? StatusCodes.Status202Accepted : StatusCodes.Status429TooManyRequests);
        }

        if (guess.Wait is { } wait)
        {
            return http.TooManyAttempts(wait);
        }

        return found is null ? PrintProblems.UnknownMember.ToResult() : SnakeJson.Of(
            new { found.Surname, Number = Normalize(number), found.StudentNumber, found.UnionNumber }, StatusCodes.Status202Accepted);
    }

    private static async Task<MemberPage> ListAsync(Caller caller, PrintService print, CancellationToken cancellationToken, long after = 0, int limit = PageSize)
    {
        limit = Math.Clamp(limit, 1, MaxPageSize);
        var page = await print.ListMembersAsync(caller, after, limit, cancellationToken);
        return new MemberPage(
            [.. page.Select(member => new MemberBody(member.Surname, member.UnionNumber, member.StudentNumber))], page.Length < limit ? null : page[^1].Id);
    }

    private static async Task<IResult> DeleteAsync(Caller caller, PrintService print, string number, CancellationToken cancellationToken)
    {
        await print.DeleteMemberAsync(caller, Normalize(number), cancellationToken);
        return Results.NoContent();
    }

    /// <summary>As it is stored and compared; a NUL, which no database keeps in a text, is of nobody's name.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public static string? Normalize(string? text) => text?.Replace("\0", "", StringComparison.Ordinal).Trim().ToUpperInvariant();

    /// <summary>With the blank and the hyphen of ASCII, which the indexes pass over; spreadsheets group digits by other blanks.</summary>
    private static string? NumberOf(string? text) => text is null ? null : string.Concat(Normalize(text).Select(character =>
        char.IsWhiteSpace(character) ? ' ' : char.GetUnicodeCategory(character) is UnicodeCategory.DashPunctuation ? '-' : character));

    private sealed record MembersBody([property: Required(ErrorMessage = PrintBodies.Missing)] List<NewMemberBody?>? Users = null) : IValidatableObject
    {
        public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
        {
            if (Users!.Count > MaxMembers)
            {
                return [new($"Input should be a valid list of at most {MaxMembers} items", ["users"])];
            }

            return Users.Index().SelectMany(static user => Wrong(["users", user.Index.ToString(CultureInfo.InvariantCulture)], user.Item)).Take(1);
        }

        private static IEnumerable<ValidationResult> Wrong(string[] at, NewMemberBody? user)
        {
            if (user?.Username is null)
            {
                yield return new(PrintBodies.Missing, user is null ? at : [.. at, "username"]);
                yield break;
            }

            foreach (var (name, text) in new[] { ("username", user.Username), ("union_number", user.UnionNumber), ("student_number", user.StudentNumber) })
            {
                if (Normalize(text) is { Length: 0 or > MaxText })
                {
                    yield return new($"String should have 1 to {MaxText} characters", [.. at, name]);
                }
            }
        }
    }

    private sealed record NewMemberBody(string? Username = null, string? UnionNumber = null, string? StudentNumber = null);
}

/// <summary>A page of members.</summary>
/// <param name="Members">By the order of their coming.</param>
/// <param name="Next">What to send as <c>after</c> for the next page; null on the last.</param>
public sealed record MemberPage(ImmutableArray<MemberBody> Members, long? Next);

/// <summary>A member; name and numbers are in upper case.</summary>
public sealed record MemberBody(string Surname, string? UnionNumber, string? StudentNumber);
