namespace Actors.Api.Printing;

/// <summary>Authorizes, validates and audits the changes to the list of members and to their quotas.</summary>
internal sealed class MemberService(
    IGrainFactory grains,
    MemberDirectory members,
    MemberGroupStore groups,
    MemberNameCopies nameCopies,
    MemberRemover remover,
    StaffActions actions,
    QuotaStore quotas,
    PrinterStore printers,
    PrinterEraser printerEraser,
    PublicOptions organisation,
    IOptions<PrintingOptions> options
)
{
    public const int MaxQuotaSheets = MemberTerms.MaxSheets;

    /// <param name="group">A group's ID, 0 for the members without one, or null for all members.</param>
    public async Task<ListPage<MemberQuota>> SearchMembersAsync(
        Caller caller,
        ListQuery query,
        long? group,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, PrintScopes.UserUpdate).RecordReadAsync(PrintAudit.ViewMembers);
        var page = await members.SearchAsync(query, group, cancellationToken);
        return new(await LoadMemberQuotasAsync(page.Items, cancellationToken), page.Total);
    }

    public async Task<MemberQuota> GetMemberAsync(Caller caller, long id, CancellationToken cancellationToken)
    {
        var access = actions.Authorize(caller, PrintScopes.UserUpdate);
        var found = await members.ListAsync([id], cancellationToken);
        if (await LoadMemberQuotasAsync(found, cancellationToken) is not [var member])
        {
            throw CreateUnknownMemberException();
        }

        await access.RecordReadAsync(PrintAudit.GetMember, subject: PrintAuditWords.Member(id));
        return member;
    }

    public Task<MemberQuota> AddMemberAsync(
        Caller caller,
        AddMemberRequest body,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PrintAudit.AddMember,
            PrintScopes.UserCreate,
            about: "",
            async () =>
            {
                var member = ReadMember(body);
                var membership = await ReadMembershipAsync(body, member: null, cancellationToken);
                var id = await members.AddAsync(member, membership, cancellationToken)
                    ?? throw CreateNumberTakenException();
                var withQuota = await LoadMemberQuotasAsync(
                    [new(id, member.Surname, member.UnionNumber, member.StudentNumber)],
                    cancellationToken
                );
                return withQuota[0];
            },
            static added => PrintAuditWords.Member(added.Id, added.Surname)
        );

    /// <summary>Changes a member's details. The member keeps their files, printers, quota and history.</summary>
    public Task UpdateMemberAsync(Caller caller, long id, AddMemberRequest body, CancellationToken cancellationToken) =>
        WithMemberAsync(
            caller,
            PrintAudit.UpdateMember,
            PrintScopes.UserUpdate,
            id,
            change: "",
            async old =>
            {
                var member = ReadMember(body);
                var membership = await ReadMembershipAsync(body, id, cancellationToken);
                if (!await members.UpdateAsync(old, member, membership, cancellationToken))
                {
                    throw CreateNumberTakenException();
                }

                await nameCopies.UpdateAsync(old, member, CancellationToken.None);
            },
            cancellationToken
        );

    /// <summary>Adds another person in a member's place. She gets none of that member's files, history or limits.</summary>
    public Task ReplaceMemberAsync(Caller caller, long id, AddMemberRequest body, CancellationToken cancellationToken)
    {
        return WithMemberAsync(
            caller,
            PrintAudit.RemoveMember,
            PrintScopes.UserDelete,
            id,
            change: "",
            former =>
                actions.RunAsync(
                    caller,
                    PrintAudit.AddMember,
                    PrintScopes.UserCreate,
                    about: "",
                    () => AddSuccessorAsync(former),
                    static added => PrintAuditWords.Member(added.Id, added.Surname)
                ),
            cancellationToken
        );

        async Task<PrintOwner> AddSuccessorAsync(PrintOwner former)
        {
            var member = ReadMember(body);
            var membership = await ReadMembershipAsync(body, member: null, cancellationToken);
            var added = await members.ReplaceAsync(former, member, membership, cancellationToken)
                ?? throw CreateNumberTakenException();
            return new(added, member.Surname, member.UnionNumber, member.StudentNumber);
        }
    }

    /// <summary>Adds members atomically. Each replaces any member with the same union or student number.</summary>
    public Task<int> PutMembersAsync(
        Caller caller,
        ImmutableArray<NewMember> list,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PrintAudit.ImportMembers,
            PrintScopes.UserCreate,
            PrintAuditWords.Members(list.Length),
            async () =>
            {
                actions.Authorize(caller, PrintScopes.UserUpdate);
                actions.Authorize(caller, PrintScopes.UserDelete);
                if (MemberRules.HaveDuplicateNumbers(list))
                {
                    throw new ProblemException(PrintProblems.DuplicateMembers);
                }

                await members.AddOrReplaceAsync(list, organisation.Zone, cancellationToken);
                return list.Length;
            }
        );

    /// <summary>Deletes and erases a member. The audit event has no surname, because it outlasts the erasure.</summary>
    public Task RemoveMemberAsync(Caller caller, long id, CancellationToken cancellationToken) =>
        actions.RunAsync(
            caller,
            PrintAudit.RemoveMember,
            PrintScopes.UserDelete,
            PrintAuditWords.Member(id),
            async () => await remover.DeleteAsync(id, cancellationToken) ? true : throw CreateUnknownMemberException()
        );

    /// <summary>Deletes and erases the members with this union or student number.</summary>
    public async Task<bool> DeleteMemberAsync(Caller caller, string number, CancellationToken cancellationToken)
    {
        // Write member IDs to the audit log instead of the number, because the number is a credential.
        var ids = await members.FindIdsByNumberAsync(number, cancellationToken);
        var about = AuditDetails.Join(", ", ids.Select(id => PrintAuditWords.Member(id)));
        return await actions.RunAsync(caller, PrintAudit.RemoveMember, PrintScopes.UserDelete, about, async () =>
        {
            // An erasure cannot be undone, and the caller may have sent a member's ID by mistake.
            var isOtherMembersId =
                long.TryParse(number, CultureInfo.InvariantCulture, out var asId)
                && ids.Any(id => id != asId)
                && await members.ListAsync([asId], cancellationToken) is [_];
            if (isOtherMembersId)
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable("This number is also another member’s ID. Search for the member, and delete by ID.")
                );
            }

            var isDeleted = false;
            foreach (var id in ids)
            {
                isDeleted |= await remover.DeleteAsync(id, cancellationToken);
            }

            return isDeleted
                ? true
                : throw new ProblemException(Problem.NotFound, Translatable("No member has this number."));
        });
    }

    /// <summary>Revokes all personal printers of a member, for example after a device is lost.</summary>
    /// <returns>The number of printers that were revoked.</returns>
    public async Task<int> EndMemberPrintersAsync(Caller caller, long id, CancellationToken cancellationToken)
    {
        var count = 0;
        await WithMemberAsync(
            caller,
            PrintAudit.EndMemberPrinters,
            PrintScopes.UserUpdate,
            id,
            change: "",
            async _ =>
            {
                IReadOnlyCollection<PersonalPrinter> owned = await printers.ListAsync([id], cancellationToken);
                await printerEraser.EraseAsync(owned, cancellationToken);
                count = owned.Count;
            },
            cancellationToken
        );
        return count;
    }

    /// <summary>Sets a member's individual sheet limits.</summary>
    public Task SetMemberLimitAsync(Caller caller, long id, MemberLimit body, CancellationToken cancellationToken) =>
        WithMemberAsync(
            caller,
            PrintAudit.SetMemberLimit,
            PrintScopes.UserUpdate,
            id,
            ": " + (body.DescribeForAudit() ?? "the general limit"),
            async _ =>
            {
                ProblemException.ThrowIfInvalid(body);
                var stored = await quotas.ListUsageAsync([id], organisation.Zone, cancellationToken);
                var daily = body.HasDailySheets ? body.DailySheets : stored[0].OwnDailyLimit;
                await grains.GetPrintQuotaGrain(id).SetLimitAsync(body.MonthlySheets, daily);
            },
            cancellationToken
        );

    public Task GrantSheetsAsync(Caller caller, long id, SheetGrant body, CancellationToken cancellationToken) =>
        WithMemberAsync(
            caller,
            PrintAudit.GrantSheets,
            PrintScopes.UserUpdate,
            id,
            (body.Sheets < 0 ? ": -" : ": +") + PrintAuditWords.Sheets(Math.Abs((long)body.Sheets)),
            async _ =>
            {
                ProblemException.ThrowIfInvalid(body);
                var months = await quotas.ListUsageAsync([id], organisation.Zone, cancellationToken);
                if (months[0].HasEnded)
                {
                    throw new ProblemException(
                        Problem.Conflict,
                        Translatable("This member’s last day has passed. Change it first.")
                    );
                }

                if (months[0].GetAllowance(options.Value, reservedSheets: 0) is null)
                {
                    throw new ProblemException(
                        Problem.Conflict,
                        Translatable("This member has no sheet limit. Set one first.")
                    );
                }

                if (
                    !await grains.GetPrintQuotaGrain(id).GrantSheetsAsync(body.RequestId ?? Guid.NewGuid(), body.Sheets)
                )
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

    private static ProblemException CreateNumberTakenException() =>
        new(
            Problem.Conflict,
            Translatable("Another member already has this number. Check the number, or search the list for it.")
        );

    private static NewMember ReadMember(AddMemberRequest body)
    {
        var member = new NewMember(
            MemberRules.Normalize(body.Surname),
            NormalizeNumberOrNull(body.UnionNumber),
            NormalizeNumberOrNull(body.StudentNumber)
        );
        if (member.Surname.Length == 0 || (member.UnionNumber ?? member.StudentNumber) is null)
        {
            throw ProblemException.ForField(
                member.Surname.Length == 0 ? "surname" : "unionNumber",
                Translatable("Enter a last name and at least one number.")
            );
        }

        ProblemException.ThrowIfInvalid(body);
        return member;
    }

    private static string? NormalizeNumberOrNull(string? text) =>
        MemberRules.NormalizeNumber(text) is { Length: > 0 } number ? number : null;

    /// <summary>Returns the group and last day to save, or null if the request has neither.</summary>
    private async Task<Membership?> ReadMembershipAsync(
        AddMemberRequest body,
        long? member,
        CancellationToken cancellationToken
    )
    {
        if (body is { HasGroupId: false, HasLastDay: false })
        {
            return null;
        }

        if (body.GroupId is { } group && await groups.FindAsync(group, cancellationToken) is null)
        {
            throw ProblemException.ForField("groupId", Translatable("This group no longer exists."));
        }

        var stored = member is { } id
            ? (await quotas.ListUsageAsync([id], organisation.Zone, cancellationToken))[0]
            : null;
        return new(body.HasGroupId ? body.GroupId : stored?.GroupId, body.HasLastDay ? body.LastDay : stored?.LastDay);
    }

    private async Task<ImmutableArray<MemberQuota>> LoadMemberQuotasAsync(
        IReadOnlyList<PrintOwner> owners,
        CancellationToken cancellationToken
    )
    {
        var usage = await quotas.ListUsageAsync(owners.Select(owner => owner.Id), organisation.Zone, cancellationToken);
        var months = usage.ToDictionary(month => month.Member);
        return await FanOut.SelectAsync(owners, async owner =>
        {
            var month = months[owner.Id];
            var isUnlimited = month.GetAllowance(options.Value, reservedSheets: 0) is null;
            var held = isUnlimited ? 0 : await grains.GetPrintQuotaGrain(owner.Id).GetReservedSheetsAsync();
            return new MemberQuota(
                owner.Id,
                owner.Surname,
                owner.UnionNumber,
                owner.StudentNumber,
                month.GetMonthlyLimit(options.Value),
                month.OwnLimit is not null,
                month.Granted,
                month.Printed,
                held,
                month.GetAllowance(options.Value, held)?.Left,
                month.GetDailyLimit(),
                month.OwnDailyLimit is not null,
                month.Released,
                month.GetMonthlySource(),
                month.GetDailySource(),
                month.GroupId,
                month.GroupName,
                month.LastDay,
                month.HasEnded
            );
        });
    }

    /// <summary>Runs an audited action on an existing member.</summary>
    /// <param name="change">The text that follows the member's name in the audit log.</param>
    private async Task WithMemberAsync(
        Caller caller,
        AuditAction action,
        string scope,
        long id,
        AuditDetails change,
        Func<PrintOwner, Task> act,
        CancellationToken cancellationToken
    )
    {
        var member = (await members.ListAsync([id], cancellationToken)).FirstOrDefault();
        await actions.RunAsync(
            caller,
            action,
            scope,
            (member is null ? PrintAuditWords.Member(id) + " " : PrintAuditWords.Member(id, member.Surname)) + change,
            ActAsync
        );

        async Task<bool> ActAsync()
        {
            if (member is null)
            {
                throw CreateUnknownMemberException();
            }

            await act(member);
            return true;
        }
    }
}
