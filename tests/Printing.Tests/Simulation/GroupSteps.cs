using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Until when a member may print.</summary>
internal enum Term
{
    OpenEnded,
    EndsToday,
    EndedYesterday,
}

/// <summary>Staff add the world's one group, or change its limits.</summary>
[Step("groups", "POST /api/print/groups", "PUT /api/print/groups/{groupId}", Weight = 30)]
internal sealed record SaveGroup(Limit Limit) : Step<ShopWorld>
{
    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var limits = Limits.Of(Limit);
        var body = new
        {
            name = "Students",
            limits.MonthlySheets,
            limits.DailySheets,
        };
        world.Expect(() =>
            Invariant.Agree(
                "views: a limit is as staff set it",
                "the group",
                ("staff", limits),
                ("the list", Limits.Read(world.Group!))
            )
        );
        var reply = world.Group is { } group
            ? await world.Staff.PutAsync($"/api/print/groups/{group["id"]}", body)
            : await world.Staff.PostAsync("/api/print/groups", body);
        return reply.Required().Outcome;
    }
}

/// <summary>Staff remove the group. Its members stay.</summary>
[Step("groups", "DELETE /api/print/groups/{groupId}", Weight = 6)]
internal sealed record RemoveGroup : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.Group is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var members = world.Members.Where(member => member["groupId"] is not null);
        world.Decisions.About(members.Select(member => (object)Identity.Read(member).Person));
        return (await world.Staff.DeleteAsync($"/api/print/groups/{world.Group!["id"]}")).Required().Outcome;
    }
}

/// <summary>Staff set a member's group and last day.</summary>
[Step("groups", "PUT /api/print/members/by-id/{memberId}", Weight = 35)]
internal sealed record SetMembership(Person Person, Term Term, bool InGroup) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.FindMember(Person) is not null && (!InGroup || world.Group is not null);

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var identity = world.GetIdentity(Person);
        var groupId = InGroup ? (long?)world.Group!["id"] : null;
        var lastDay = Term switch
        {
            Term.EndsToday => $"{world.Today:O}",
            Term.EndedYesterday => $"{world.Today.AddDays(-1):O}",
            _ => null,
        };
        world.Decisions.About(Person);
        world.Decisions.Decide(Person, "group", "last day");
        world.Expect(() =>
        {
            var member = world.FindMember(Person)!;
            Invariant.Agree(
                "views: a member is listed as staff entered it",
                $"{Person}",
                ("staff", (groupId, lastDay)),
                ("the list", ((long?)member["groupId"], (string?)member["lastDay"]))
            );
        });
        var body = new
        {
            identity.Surname,
            identity.UnionNumber,
            identity.StudentNumber,
            groupId,
            lastDay,
        };
        return (await world.Staff.PutAsync(world.GetMemberPath(Person), body)).Required().Outcome;
    }
}
