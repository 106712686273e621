using System.Runtime.CompilerServices;

namespace Actors.Api.Printing;

// Operations on individual members and their quotas.
internal sealed partial class PrintService
{
    public const int MaxQuotaSheets = 1_000_000;

    public async Task<ListPage<MemberQuota>> SearchMembersAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PrintScopes.UserUpdate);
        await audit.AddAccessAsync(caller);
        var page = await members.SearchAsync(query, cancellationToken);
        return new(await LoadMemberQuotasAsync(page.Items, cancellationToken), page.Total);
    }

    public Task<MemberQuota> AddMemberAsync(
        Caller caller,
        AddMemberRequest body,
        CancellationToken cancellationToken
    ) =>
        audit.DoAsync(
            caller,
            PrintScopes.UserCreate,
            about: "",
            async () =>
            {
                var member = new NewMember(
                    MemberEndpoints.Normalize(body.Surname),
                    NormalizeNumberOrNull(body.UnionNumber),
                    NormalizeNumberOrNull(body.StudentNumber)
                );
                if (member.Surname.Length == 0 || (member.UnionNumber ?? member.StudentNumber) is null)
                {
                    throw new ProblemException(
                        Problem.Invalid,
                        Translatable("Enter a surname and at least one number.")
                    );
                }

                ProblemException.ThrowIfInvalid(body);
                var id = await members.AddAsync(member, cancellationToken)
                    ?? throw new ProblemException(
                        Problem.Conflict,
                        Translatable(
                            "Another member already has this number. Check the number, or search the list for it."
                        )
                    );
                var withQuota = await LoadMemberQuotasAsync(
                    [new(id, member.Surname, member.UnionNumber, member.StudentNumber)],
                    cancellationToken
                );
                return withQuota[0];
            },
            static added => $"member {added.Id} {added.Surname}"
        );

    /// <summary>Deletes and erases a member. The audit event has no surname, because it outlasts the erasure.</summary>
    public Task RemoveMemberAsync(Caller caller, long id, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, PrintScopes.UserDelete, $"member {id}", async () =>
            await remover.DeleteAsync(id, cancellationToken) ? true : throw CreateUnknownMemberException()
        );

    /// <summary>Revokes all personal printers of a member, for example after a device is lost.</summary>
    public Task EndMemberPrintersAsync(Caller caller, long id, CancellationToken cancellationToken) =>
        WithMemberAsync(
            caller,
            PrintScopes.UserUpdate,
            id,
            change: "",
            async () =>
                await printerEraser.EraseAsync(await printers.ListAsync([id], cancellationToken), cancellationToken),
            cancellationToken
        );

    /// <summary>Sets a member's individual monthly sheet limit.</summary>
    public Task SetMemberLimitAsync(Caller caller, long id, MemberLimit body, CancellationToken cancellationToken) =>
        WithMemberAsync(
            caller,
            PrintScopes.UserUpdate,
            id,
            body.MonthlySheets is null ? ": the general limit" : $": {body.MonthlySheets} sheets a month",
            () =>
            {
                ProblemException.ThrowIfInvalid(body);
                return grains.GetPrintQuotaGrain(id).SetLimitAsync(body.MonthlySheets);
            },
            cancellationToken
        );

    public Task GrantSheetsAsync(Caller caller, long id, SheetGrant body, CancellationToken cancellationToken) =>
        WithMemberAsync(
            caller,
            PrintScopes.UserUpdate,
            id,
            $": {body.Sheets:+0;-0} sheets",
            async () =>
            {
                ProblemException.ThrowIfInvalid(body);
                var months = await quotas.ListMonthlyUsageAsync([id], organisation.Zone, cancellationToken);
                if (months[0].GetLimit(options.Value) is null)
                {
                    throw new ProblemException(
                        Problem.Conflict,
                        Translatable("This member has no sheet limit. Set one first.")
                    );
                }

                if (!await grains.GetPrintQuotaGrain(id).GrantSheetsAsync(body.Id ?? Guid.NewGuid(), body.Sheets))
                {
                    throw new ProblemException(
                        Problem.Conflict,
                        Translatable("The member does not have that many sheets left. Deduct fewer.")
                    );
                }
            },
            cancellationToken
        );

    private static ProblemException CreateUnknownMemberException() =>
        new(Problem.NotFound, Translatable("This member is no longer in the list."));

    private static string? NormalizeNumberOrNull(string? text) =>
        MemberEndpoints.NormalizeNumber(text) is { Length: > 0 } number ? number : null;

    private async Task<ImmutableArray<MemberQuota>> LoadMemberQuotasAsync(
        IReadOnlyList<PrintOwner> owners,
        CancellationToken cancellationToken
    )
    {
        var usage = await quotas.ListMonthlyUsageAsync(
            owners.Select(owner => owner.Id),
            organisation.Zone,
            cancellationToken
        );
        var months = usage.ToDictionary(month => month.Member);
        return await SelectInBatchesAsync(owners, async owner =>
        {
            var month = months[owner.Id];
            var limit = month.GetLimit(options.Value);
            var held = limit is null ? 0 : await grains.GetPrintQuotaGrain(owner.Id).GetReservedSheetsAsync();
            return new MemberQuota(
                owner.Id,
                owner.Surname,
                owner.UnionNumber,
                owner.StudentNumber,
                limit,
                month.OwnLimit is not null,
                month.Granted,
                month.Printed,
                held,
                month.GetRemainingSheets(options.Value, held)
            );
        });
    }

    /// <summary>Runs an audited action on an existing member.</summary>
    /// <remarks>Erasures parse the audit event's target to find the surname, so its format must not change.</remarks>
    /// <param name="change">The text that follows the member's name in the audit log.</param>
    private async Task WithMemberAsync(
        Caller caller,
        string scope,
        long id,
        string change,
        Func<Task> act,
        CancellationToken cancellationToken,
        [CallerMemberName] string action = ""
    )
    {
        var member = (await members.ListAsync([id], cancellationToken)).FirstOrDefault();
        await audit.DoAsync(caller, scope, $"member {id} {member?.Surname}{change}", ActAsync, describe: null, action);

        async Task<bool> ActAsync()
        {
            if (member is null)
            {
                throw CreateUnknownMemberException();
            }

            await act();
            return true;
        }
    }
}
