using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>How a member's details reach the list.</summary>
internal enum Entry
{
    Console,

    /// <summary>print-api's route, which a union's own program calls.</summary>
    Program,
}

/// <summary>The people in an imported file.</summary>
internal enum Roster
{
    Everyone,
    WithoutAda,
    WithoutBob,
    WithoutCleo,
}

/// <summary>What staff answer when an import asks who may print.</summary>
internal enum Review
{
    ChangeNothing,
    BlockAndUnblock,
    RemoveUnused,
}

/// <summary>Staff add a person, or change a member's details.</summary>
[Step(
    "members",
    "POST /api/print/members",
    "PUT /api/print/members/by-id/{memberId}",
    "POST /print/is_union_member",
    Weight = 25
)]
internal sealed record EnterMember(Person Person, Variation Variation, Entry Entry) : Step<ShopWorld>
{
    // A new surname in print-api's route makes another member, whom this world's three people cannot stand for.
    protected override bool IsPossibleIn(ShopWorld world) =>
        Entry is Entry.Console || Identity.Of(Person, Variation).Surname == world.GetIdentity(Person).Surname;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var identity = Identity.Of(Person, Variation);
        var user = new
        {
            username = identity.Surname,
            union_number = identity.UnionNumber,
            student_number = identity.StudentNumber,
        };
        var reply = (Entry, world.FindMember(Person)) switch
        {
            (Entry.Program, _) => await world.Staff.PostAsync("/print/is_union_member", new { users = new[] { user } }),
            (_, null) => await world.Staff.PostAsync("/api/print/members", identity),
            _ => await world.Staff.PutAsync(world.GetMemberPath(Person), identity),
        };
        world.Decisions.About(Person);
        world.Decisions.Decide(Person, "surname", "number");
        world.ExpectMember(identity, Limits.ReadOwn(world.FindMember(Person) ?? new JsonObject()));
        return reply.Required().Outcome;
    }
}

/// <summary>A bot asks whether a surname and a number, perhaps former ones, are a member's.</summary>
[Step("members", Weight = 12)]
internal sealed record AskIfMember(Person Person, Variation Variation) : Step<ShopWorld>
{
    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var identity = Identity.Of(Person, Variation);
        var reply = await world.Public.GetAsync(
            $"/print/is_union_member?surname={identity.Surname}&number=0{identity.UnionNumber}"
        );
        var isListed = world.Members.Exists(member => Identity.Read(member) == identity);
        Invariant.Agree(
            "views: exactly the listed details identify a member",
            $"{identity}",
            ("the list", isListed),
            ("the bot", reply.IsSuccess)
        );
        return Outcome.NoEffect;
    }
}

/// <summary>Staff import a list, in which one person's row may differ.</summary>
/// <param name="ReusesNumber">Whether a row gives the absent member's number to a stranger, and is thus refused.</param>
[Step("import", "POST /api/print/members/import", Weight = 35)]
internal sealed record ImportMembers(
    Roster Roster,
    Review Review,
    Person Person,
    Variation Variation,
    bool ReusesNumber
) : Step<ShopWorld>
{
    private Person? Absent => Roster is Roster.Everyone ? null : (Person)(Roster - 1);

    /// <remarks>One answer covers all changed surnames, so the other rows must have none.</remarks>
    protected override bool IsPossibleIn(ShopWorld world) =>
        !ReusesNumber
        || (
            Absent is { } absent
            && world.FindMember(absent) is not null
            && Identity.Of(Person, Variation).Surname == world.GetIdentity(Person).Surname
        );

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var rows = Enum.GetValues<Person>()
            .Where(person => person != Absent)
            .Select(person => person == Person ? Identity.Of(person, Variation) : world.GetIdentity(person))
            .ToList();
        string[] strangers = ReusesNumber ? [$"STRANGER;{world.GetIdentity(Absent!.Value).UnionNumber};"] : [];
        var lines = rows.Select(row => $"{row.Surname};{row.UnionNumber};{row.StudentNumber}")
            .Concat(strangers)
            .Prepend("surname;union_number;student_number");
        var answers = Review switch
        {
            Review.BlockAndUnblock => ",absent:block,blocked:unblock",
            Review.RemoveUnused => ",unused:remove",
            _ => "",
        };
        var known = await world.Get<MemberImportStore>().LoadKnownAsync(World.Cancellation);
        var reply = await world.Staff.PostAsync(
            $"/api/print/members/import?answers=surname:{(ReusesNumber ? "other" : "same")}{answers}",
            new StringContent(string.Join('\n', lines), null, "text/csv")
        );
        world.Decisions.CanBeUndoneWith((string?)reply.Required().Json["id"]);
        foreach (var row in rows)
        {
            var own = Limits.ReadOwn(world.FindMember(row.Person) ?? new JsonObject());
            var stored = known.Members.FirstOrDefault(listed => listed.StudentNumber == row.StudentNumber);
            if (stored is not null && known.GetTerms(stored.Id).ImportedBlock is { } block)
            {
                own = own with { MonthlySheets = block.ReplacedLimit };
            }

            var isUnblocked = Review is Review.BlockAndUnblock && own.MonthlySheets == 0;
            world.Decisions.About(row.Person);
            if (reply.Json["id"] is not null)
            {
                world.Decisions.Decide(row.Person);
            }

            world.ExpectMember(row, isUnblocked ? own with { MonthlySheets = null } : own);
        }

        if (Absent is { } absent && world.FindMember(absent) is { } member && Review is not Review.ChangeNothing)
        {
            world.Decisions.About(absent);
            ExpectAbsent(world, member);
        }

        return Outcome.Done;
    }

    private void ExpectAbsent(ShopWorld world, JsonNode member)
    {
        var account = member.Text("id");
        var isInUse =
            world.Ledger.Uploads.Exists(upload => upload.Account == account && world.IsLive(upload))
            || world.Ledger.Charged.Any(print => print.Account == account)
            || world.FindPrinter(Absent!.Value) is not null;
        if (Review is Review.BlockAndUnblock)
        {
            world.ExpectMember(Identity.Read(member), Limits.ReadOwn(member) with { MonthlySheets = 0 });
        }
        else if (isInUse)
        {
            world.ExpectMember(Identity.Read(member), Limits.ReadOwn(member));
        }
    }
}

/// <summary>Staff undo the last import, or the first one.</summary>
[Step("import", "POST /api/print/member-imports/{importId}/undo", Weight = 30)]
internal sealed record UndoImport(bool Oldest) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.Decisions.UndoIds.Count > 0;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var id = Oldest ? world.Decisions.UndoIds[0] : world.Decisions.UndoIds[^1];
        world.Decisions.Undo(id);
        return (await world.Staff.PostAsync($"/api/print/member-imports/{id}/undo")).Required().Outcome;
    }
}

/// <summary>Staff remove a member, which erases the member's files, jobs and printers.</summary>
[Step("members", "DELETE /api/print/members/by-id/{memberId}", "DELETE /api/print/members/{number}", Weight = 12)]
internal sealed record RemoveMember(Person Person, bool ByNumber) : ErasureStep(Person)
{
    protected override async Task<Outcome> EraseAsync(ShopWorld world)
    {
        var path = ByNumber
            ? $"/api/print/members/{world.GetIdentity(Person).UnionNumber}"
            : world.GetMemberPath(Person);
        return (await world.Staff.DeleteAsync(path)).Required().Outcome;
    }
}

/// <summary>A member asks to be forgotten.</summary>
[Step("members", Weight = 10)]
internal sealed record EraseMember(Person Person) : ErasureStep(Person)
{
    protected override Task<Outcome> EraseAsync(ShopWorld world) => world.EraseAsync(world.GetIdentity(Person).Surname);
}

internal abstract record ErasureStep(Person Person) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.FindMember(Person) is not null;

    protected override Task<Outcome> RunInAsync(ShopWorld world)
    {
        var account = world.FindMember(Person)!.Text("id");
        var ledger = world.Ledger;
        world.Decisions.About(Person);
        world.Erased.Add(account);
        ledger.Uploads = ledger.Uploads.ConvertAll(upload =>
            upload.Account == account ? upload with { IsDeleted = true } : upload
        );
        world.Withdrawals.WithdrawErased();
        return EraseAsync(world);
    }

    protected abstract Task<Outcome> EraseAsync(ShopWorld world);
}
