using Microsoft.AspNetCore.Mvc;
using static Actors.Api.Printing.PrintApiResponses;

namespace Actors.Api.Printing;

/// <summary>The routes that manage and look up members, the people who are allowed to print.</summary>
internal static class MemberEndpoints
{
    private const int MaxMemberListBytes = 32 << 20;
    private const int MaxMembersPerRequest = 200_000;
    public const int MaxTextLength = 250;

    public static void MapPrintApiMemberRoutes(this IEndpointRouteBuilder print)
    {
        print
            .MapPost("/is_union_member", AddOrReplaceAsync)
            .WithAuditAction(PrintAudit.ImportMembers)
            .WithName("putMembers")
            .WithSummary(
                "Adds members in one transaction. Each replaces any member with the same union or student number."
            )
            .WithDescription(
                "A known number with another surname becomes a new member with a new ID. It keeps the limits, the "
                    + "group, the last day and the sheets left, but not the history, files or personal printers."
            )
            .RequireScope(PrintScopes.UserCreate)
            .RequireScope(PrintScopes.UserUpdate)
            .RequireScope(PrintScopes.UserDelete)
            .WithMetadata(new RequestSizeLimitAttribute(MaxMemberListBytes))
            .ProducesPrintApiValidationErrors()
            .Produces<PrintApiMemberCount>()
            .WithExample(PrintExamples.MembersRequest, PrintExamples.MembersResponse);
        print
            .MapGet("/is_union_member", FindAsync)
            .WithAuditAction(PrintAudit.CheckMemberNumber)
            .WithName("findMember")
            .WithSummary("Checks whether a surname and number belong to a member.")
            .WithDescription("With `v=1`, the body is a bare true or false, and an unknown person gets no 404.")
            .Produces<PrintApiMember>(StatusCodes.Status202Accepted)
            .AlsoProducesBoolean(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesPrintApiValidationErrors()
            .ProducesProblem(StatusCodes.Status429TooManyRequests)
            .AlsoProducesBoolean(StatusCodes.Status429TooManyRequests);
    }

    public static void MapMemberManagement(this IEndpointRouteBuilder api)
    {
        api.MapGet("/members", SearchAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("listMembers")
            .WithAuditAction(PrintAudit.ViewMembers)
            .WithSummary(
                "Lists members with quotas. Searches by surname or number. Sorts by `surname` or `unionNumber`."
            )
            .WithDescription("`groupId` lists only the members of that group or, if it is 0, those without one.");
        api.MapDelete("/members/{number}", DeleteByNumberAsync)
            .RequireScope(PrintScopes.UserDelete)
            .WithName("deleteMembersByNumber")
            .WithAuditAction(PrintAudit.RemoveMember)
            .WithSummary(
                "Erases the members with this union or student number, and their files. A number that differs only in "
                    + "spaces, dashes or leading zeros also matches, but only if it identifies a single member."
            )
            .WithDescription("Answers 409 if the number is also another member's ID. Use `members/by-id` then.")
            .ProducesProblem(StatusCodes.Status409Conflict)
            .Produces(StatusCodes.Status204NoContent);
        api.MapPost("/members", AddAsync)
            .RequireScope(PrintScopes.UserCreate)
            .WithName("addMember")
            .WithAuditAction(PrintAudit.AddMember)
            .WithSummary("Adds a member. Fails if the union or student number is already in use.")
            .Produces<MemberQuota>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status409Conflict);
        api.MapGet("/member-limit", (Caller caller, MemberLimitService limits, CancellationToken cancellationToken) =>
                limits.GetGeneralLimitAsync(caller, cancellationToken)
            )
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("getGeneralLimit")
            .WithSummary("Returns the sheet limits of members without their own. Null means unlimited.");
        api.MapPut("/member-limit", SetGeneralLimitAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("setGeneralLimit")
            .WithAuditAction(PrintAudit.SetGeneralLimit)
            .WithSummary("Sets the sheet limits of members without their own.")
            .Produces(StatusCodes.Status204NoContent);
        // A number cannot address a member: it is a credential, it is optional, and one member's union number can be
        // another's student number. IDs look like numbers, so they need a path of their own.
        var member = api.MapGroup("/members/by-id/{memberId}");
        member
            .MapGet("", GetAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("getMember")
            .WithAuditAction(PrintAudit.ViewMembers)
            .WithSummary("Returns a member with this month's quota.");
        member
            .MapPut("", UpdateAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("updateMember")
            .WithAuditAction(PrintAudit.UpdateMember)
            .WithSummary("Replaces a member's details. Fails if another member has one of the numbers.")
            .WithDescription("The member stays the same person, with the same history, even under another surname.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict);
        member
            .MapDelete("", DeleteByIdAsync)
            .RequireScope(PrintScopes.UserDelete)
            .WithName("deleteMember")
            .WithAuditAction(PrintAudit.RemoveMember)
            .WithSummary("Erases a member by id, and the member's files.")
            .Produces(StatusCodes.Status204NoContent);
        member
            .MapDelete("printers", RevokePrintersAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("endMemberPrinters")
            .WithAuditAction(PrintAudit.EndMemberPrinters)
            .WithSummary("Revokes all personal printers of a member.")
            .Produces(StatusCodes.Status204NoContent);
        member
            .MapPut("limit", SetLimitAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("setMemberLimit")
            .WithAuditAction(PrintAudit.SetMemberLimit)
            .WithSummary("Sets a member's individual sheet limits.")
            .Produces(StatusCodes.Status204NoContent);
        member
            .MapPost("grants", GrantAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("grantSheets")
            .WithAuditAction(PrintAudit.GrantSheets)
            .WithSummary("Adds sheets for today and this month, or deducts them. The member must have a limit.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<IResult> AddOrReplaceAsync(HttpContext http, Caller caller, MemberService memberService)
    {
        var body = await PrintApiRequestBodies.ReadAsync<PutMembersRequest>(http, MaxMemberListBytes);
        var count = await memberService.PutMembersAsync(
            caller,
            [
                .. body.Users!.Select(static user => new NewMember(
                    MemberRules.Normalize(user!.Username!),
                    MemberRules.NormalizeNumber(user.UnionNumber),
                    MemberRules.NormalizeNumber(user.StudentNumber)
                )),
            ],
            http.RequestAborted
        );
        return SnakeJson.ToResult(new PrintApiMemberCount("ok", count));
    }

    private static async Task<IResult> FindAsync(
        HttpContext http,
        MemberLookup members,
        string? surname,
        string? number,
        string? v
    )
    {
        if (string.IsNullOrWhiteSpace(surname) || string.IsNullOrWhiteSpace(number))
        {
            throw PrintApiRequestBodies.CreateValidationException(
                new PrintValidationError(
                    ["query", string.IsNullOrWhiteSpace(surname) ? "surname" : "number"],
                    PrintApiRequestBodies.MissingFieldMessage,
                    "missing"
                )
            );
        }

        var guess = await members.FindAsync(http, surname, number);
        var found = guess.Value;
        if (v == "1")
        {
            // With ?v=1, always respond with a bare true or false, even if the caller is rate limited. print-api's
            // Telegram bot ignores the status code, and would read a JSON error object as true.
            http.SetRetryAfter(guess.RetryAfter);
            return SnakeJson.ToResult(
                found is not null,
                guess.RetryAfter is null ? StatusCodes.Status202Accepted : StatusCodes.Status429TooManyRequests
            );
        }

        if (guess.RetryAfter is { } wait)
        {
            return http.CreateTooManyAttemptsResult(wait);
        }

        return found is null
            ? PrintProblems.UnknownMember.ToResult()
            : SnakeJson.ToResult(
                new PrintApiMember(
                    found.Surname,
                    MemberRules.Normalize(number),
                    found.StudentNumber,
                    found.UnionNumber
                ),
                StatusCodes.Status202Accepted
            );
    }

    private static async Task<IResult> DeleteByNumberAsync(
        Caller caller,
        MemberService members,
        string number,
        CancellationToken cancellationToken
    )
    {
        await members.DeleteMemberAsync(caller, MemberRules.Normalize(number), cancellationToken);
        return Results.NoContent();
    }

    private static Task<ListPage<MemberQuota>> SearchAsync(
        [AsParameters] ListQuery query,
        long? groupId,
        Caller caller,
        MemberService members,
        CancellationToken cancellationToken
    ) => members.SearchMembersAsync(caller, query, groupId, cancellationToken);

    private static async Task<IResult> AddAsync(
        AddMemberRequest body,
        Caller caller,
        MemberService members,
        CancellationToken cancellationToken
    )
    {
        var member = await members.AddMemberAsync(caller, body, cancellationToken);
        return Results.Created($"/api/print/members/by-id/{member.Id}", member);
    }

    private static Task<MemberQuota> GetAsync(
        long memberId,
        Caller caller,
        MemberService members,
        CancellationToken cancellationToken
    ) => members.GetMemberAsync(caller, memberId, cancellationToken);

    private static async Task<IResult> UpdateAsync(
        long memberId,
        AddMemberRequest body,
        Caller caller,
        MemberService members,
        CancellationToken cancellationToken
    )
    {
        await members.UpdateMemberAsync(caller, memberId, body, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> SetGeneralLimitAsync(
        MemberLimit body,
        Caller caller,
        MemberLimitService limits,
        CancellationToken cancellationToken
    )
    {
        await limits.SetGeneralLimitAsync(caller, body, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> DeleteByIdAsync(
        long memberId,
        Caller caller,
        MemberService members,
        CancellationToken cancellationToken
    )
    {
        await members.RemoveMemberAsync(caller, memberId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RevokePrintersAsync(
        long memberId,
        Caller caller,
        MemberService members,
        CancellationToken cancellationToken
    )
    {
        await members.EndMemberPrintersAsync(caller, memberId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> SetLimitAsync(
        long memberId,
        MemberLimit body,
        Caller caller,
        MemberService members,
        CancellationToken cancellationToken
    )
    {
        await members.SetMemberLimitAsync(caller, memberId, body, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> GrantAsync(
        long memberId,
        SheetGrant body,
        Caller caller,
        MemberService members,
        CancellationToken cancellationToken
    )
    {
        await members.GrantSheetsAsync(caller, memberId, body, cancellationToken);
        return Results.NoContent();
    }

    private sealed record PutMembersRequest(
        [property: Required(ErrorMessage = PrintApiRequestBodies.MissingFieldMessage)]
            List<PrintApiMemberEntry?>? Users = null
    ) : IValidatableObject
    {
        public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
        {
            if (Users!.Count > MaxMembersPerRequest)
            {
                return [new($"Input should be a valid list of at most {MaxMembersPerRequest} items", ["users"])];
            }

            return Users
                .Index()
                .SelectMany(static user =>
                    ValidateUser(["users", user.Index.ToString(CultureInfo.InvariantCulture)], user.Item)
                )
                .Take(1);
        }

        private static IEnumerable<ValidationResult> ValidateUser(string[] path, PrintApiMemberEntry? user)
        {
            if (user?.Username is null)
            {
                yield return new(
                    PrintApiRequestBodies.MissingFieldMessage,
                    user is null ? path : [.. path, "username"]
                );
                yield break;
            }

            var fields = new[]
            {
                ("username", user.Username),
                ("union_number", user.UnionNumber),
                ("student_number", user.StudentNumber),
            };
            foreach (var (name, text) in fields)
            {
                if (MemberRules.Normalize(text) is { Length: 0 or > MaxTextLength })
                {
                    yield return new($"String should have 1 to {MaxTextLength} characters", [.. path, name]);
                }
            }
        }
    }

    private sealed record PrintApiMemberEntry(
        string? Username = null,
        string? UnionNumber = null,
        string? StudentNumber = null
    );
}
