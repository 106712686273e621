namespace Actors.Api.Printing;

/// <summary>Authorizes, validates and audits the changes to the groups of members.</summary>
internal sealed class MemberGroupService(MemberGroupStore groups, StaffActions actions)
{
    public async Task<IReadOnlyList<MemberGroup>> ListGroupsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PrintScopes.UserUpdate);
        return await groups.ListAsync(cancellationToken);
    }

    public async Task<MemberGroup> GetGroupAsync(Caller caller, long id, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PrintScopes.UserUpdate);
        return await groups.FindAsync(id, cancellationToken) ?? throw CreateUnknownException();
    }

    public Task<MemberGroup> AddGroupAsync(
        Caller caller,
        MemberGroupRequest body,
        CancellationToken cancellationToken
    ) => actions.RunAsync(caller, PrintAudit.AddGroup, PrintScopes.UserUpdate, Describe(body), async () =>
        {
            var name = ReadName(body);
            if ((await groups.ListAsync(cancellationToken)).Length >= MemberGroupStore.MaxGroups)
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable("There can be at most {max} groups. Remove one first.", MemberGroupStore.MaxGroups)
                );
            }

            var id = await groups.AddAsync(name, new(body.MonthlySheets, body.DailySheets), cancellationToken);
            return new MemberGroup(
                id ?? throw CreateNameTakenException(),
                name,
                body.MonthlySheets,
                body.DailySheets,
                MemberCount: 0
            );
        });

    public async Task UpdateGroupAsync(
        Caller caller,
        long id,
        MemberGroupRequest body,
        CancellationToken cancellationToken
    )
    {
        var old = await groups.FindAsync(id, cancellationToken);
        var about = old is null || old.Name == body.Name ? Describe(body) : $"{old.Name} → " + Describe(body);
        await actions.RunAsync(caller, PrintAudit.UpdateGroup, PrintScopes.UserUpdate, about, async () =>
        {
            if (
                await groups.UpdateAsync(
                    id,
                    ReadName(body),
                    new(body.MonthlySheets, body.DailySheets),
                    cancellationToken
                )
            )
            {
                return true;
            }

            throw await groups.FindAsync(id, cancellationToken) is null
                ? CreateUnknownException()
                : CreateNameTakenException();
        });
    }

    /// <summary>Removes a group. Its members stay, without a group, and the reports keep its name.</summary>
    public async Task RemoveGroupAsync(Caller caller, long id, CancellationToken cancellationToken)
    {
        var old = await groups.FindAsync(id, cancellationToken);
        await actions.RunAsync(
            caller,
            PrintAudit.RemoveGroup,
            PrintScopes.UserUpdate,
            old is null ? $"{id}" : $"{old.Name}: " + PrintAuditWords.Members(old.MemberCount),
            async () => await groups.RemoveAsync(id, cancellationToken) ? true : throw CreateUnknownException()
        );
    }

    private static AuditDetails Describe(MemberGroupRequest body)
    {
        var name = ColumnText.Truncate(GroupName.Tidy(body.Name ?? ""));
        var limits = new MemberLimit(body.MonthlySheets) { DailySheets = body.DailySheets }.DescribeForAudit();
        return limits is null ? name : $"{name}: " + limits;
    }

    private static string ReadName(MemberGroupRequest body)
    {
        ProblemException.ThrowIfInvalid(body);
        return GroupName.GetKey(body.Name).Length > 0
            ? GroupName.Tidy(body.Name)
            : throw ProblemException.ForField("name", Translatable("Enter a name."));
    }

    private static ProblemException CreateUnknownException() =>
        new(Problem.NotFound, Translatable("This group no longer exists."));

    private static ProblemException CreateNameTakenException() =>
        new(Problem.Conflict, Translatable("Another group already has this name."));
}
