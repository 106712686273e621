using Actors.Api.Permits;
using Actors.ApiKit.Simulation;

namespace Actors.Permits.Tests.Simulation;

/// <summary>A step about an applicant's newest permit.</summary>
internal abstract record PermitStep(Applicant Applicant) : Step<OfficeWorld>
{
    protected override bool IsPossibleIn(OfficeWorld world) => world.FindPermit(Applicant) is not null;

    protected sealed override Task<Outcome> RunInAsync(OfficeWorld world)
    {
        world.Decisions.About(Applicant);
        return RunAsync(world, world.GetId(Applicant));
    }

    protected abstract Task<Outcome> RunAsync(OfficeWorld world, string id);
}

/// <summary>A clerk enters a permit.</summary>
[Step(StepAttribute.Basics, "POST /api/permits", Weight = 15)]
internal sealed record Enter(Applicant Applicant, Term Term, bool ConfirmsDuplicate) : Step<OfficeWorld>
{
    protected override bool IsPossibleIn(OfficeWorld world) => Applicant is not Applicant.Cleo;

    protected override async Task<Outcome> RunInAsync(OfficeWorld world)
    {
        var term = world.Setup.GetDates(Term);
        var form = PermitForm.Create(Applicant, term, Variation.Usual) with { AllowsDuplicate = ConfirmsDuplicate };
        var reply = await world.Staff.PostAsync("/api/permits", form);
        world.Decisions.About(Applicant);
        if (reply.IsSuccess)
        {
            world.Decisions.Decide(Applicant);
            world.ExpectTerm(Applicant, term);
        }

        return reply.Outcome;
    }
}

/// <summary>A clerk previews and imports a list.</summary>
[Step(StepAttribute.Basics, "POST /api/permits/import", Weight = 35)]
internal sealed record Import(Applicant Applicant, Term Term, Variation Variation, bool WithOthers) : Step<OfficeWorld>
{
    protected override bool IsPossibleIn(OfficeWorld world) => Applicant is not Applicant.Cleo;

    protected override async Task<Outcome> RunInAsync(OfficeWorld world)
    {
        var term = world.Setup.GetDates(Term);
        Applicant[] applicants = WithOthers ? [Applicant.Ada, Applicant.Bob] : [Applicant];
        var rows = applicants.Select(applicant => PermitForm.Create(applicant, term, Variation).ToRow());
        var file = string.Join('\n', rows.Prepend(PermitForm.Header));
        const string Route = "/api/permits/import?suggestions=true&answers=edits:file,conflicts:file";
        var preview = await world.Staff.PostAsync($"{Route}&preview=true", new StringContent(file));
        var reply = await world.Staff.PostAsync(Route, new StringContent(file));
        if (!reply.IsSuccess)
        {
            return reply.Outcome;
        }

        Invariant.Agree(
            "views: an import does what its preview said",
            "counts",
            ("the preview", preview.Json.Text("counts")),
            ("the import", reply.Json.Text("counts"))
        );
        Invariant.Holds(
            "messages: an import asks for a new sheet only if the old one has the date of birth",
            reply.Json.Items("warnings").TrueForAll(warning => warning.Text("code") != "needs_new_sheet")
                || applicants.Any(applicant => world.FindPermit(applicant)?.Flag("needsCheckCode") is not true),
            $"{reply}"
        );
        world.Decisions.About(applicants.Cast<object>());
        world.Decisions.CanBeUndoneWith((string?)reply.Json["id"]);
        if (reply.Json["id"] is not null)
        {
            Array.ForEach(applicants, applicant => world.Decisions.Decide(applicant));
            Array.ForEach(applicants, applicant => world.MayReplaceRenewal(applicant, term));
        }

        var namesFormerHolder = reply.Json.Items("warnings").Exists(warning => warning.Text("code") == "former_holder");
        if (reply.Json.Items("refused").Count == 0 && !namesFormerHolder)
        {
            Array.ForEach(applicants, applicant => world.ExpectTerm(applicant, term));
        }

        return reply.Json["id"] is null ? Outcome.NoEffect : Outcome.Done;
    }
}

/// <summary>A clerk undoes the latest import or renewal, or the one before it.</summary>
[Step(StepAttribute.Basics, "POST /api/permits/imports/{importId}/undo", Weight = 25)]
internal sealed record UndoImport(bool Earlier) : Step<OfficeWorld>
{
    protected override bool IsPossibleIn(OfficeWorld world) => world.Decisions.UndoIds.Count > (Earlier ? 1 : 0);

    protected override async Task<Outcome> RunInAsync(OfficeWorld world)
    {
        var id = world.Decisions.UndoIds[Earlier ? ^2 : ^1];
        var reply = await world.Staff.PostAsync($"/api/permits/imports/{id}/undo");
        world.Decisions.Undo(id);
        world.Past.MayWithdraw(world.DaysOfPermits);
        return reply.Required().Json.Number("count") == 0 ? Outcome.NoEffect : Outcome.Done;
    }
}

/// <summary>A clerk corrects the values and the current term.</summary>
[Step("correction", "PUT /api/permits/{id}", Weight = 15)]
internal sealed record Correct(Applicant Applicant, Term Term, Variation Variation) : PermitStep(Applicant)
{
    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var term = world.Setup.GetDates(Term);
        var reply = await world.Staff.PutAsync($"/api/permits/{id}", PermitForm.Create(Applicant, term, Variation));
        if (reply.IsSuccess)
        {
            world.Decisions.Decide(Applicant, $"lastName of {world.GetName(id)}");
            world.MayReplaceRenewal(Applicant, term);
            world.ExpectTerm(Applicant, term);
        }

        return reply.Outcome;
    }
}

/// <summary>A clerk types or imports the name of the person who has taken a permit over.</summary>
[Step("correction", "PUT /api/permits/{id}", "POST /api/permits/import", Weight = 8)]
internal sealed record NameSuccessor(Applicant Applicant, bool InFile) : PermitStep(Applicant)
{
    protected override bool IsPossibleIn(OfficeWorld world) =>
        Applicant is not Applicant.Cleo && base.IsPossibleIn(world);

    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var permit = world.FindPermit(Applicant)!;
        var form = PermitForm.Create(Applicant, OfficeWorld.GetTerms(permit)[^1], Variation.Usual) with
        {
            Number = (long)permit["number"]!,
            FirstName = "Grace",
            LastName = "Hopper",
        };
        if (!InFile)
        {
            return (await world.Staff.PutAsync($"/api/permits/{id}", form)).Outcome;
        }

        var reply = await world.Staff.PostAsync(
            "/api/permits/import?suggestions=true&answers=corrections:transfer",
            new StringContent($"{PermitForm.Header}\n{form.ToRow()}")
        );
        return reply.Required().Json["id"] is null ? Outcome.NoEffect : Outcome.Done;
    }
}

/// <summary>A clerk replaces a lost sheet.</summary>
[Step("correction", "PermitRegisterService.ReplaceSheetAsync", Weight = 8)]
internal sealed record ReplaceSheet(Applicant Applicant) : PermitStep(Applicant)
{
    protected override bool IsPossibleIn(OfficeWorld world) =>
        Applicant is not Applicant.Cleo && base.IsPossibleIn(world);

    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var code = (string?)world.FindPermit(Applicant)!["checkCode"];
        await world.Get<PermitRegisterService>().ReplaceSheetAsync(world.Clerk, id, code, World.Cancellation);
        world.Decisions.Decide(Applicant, $"birthDate of {world.GetName(id)}");
        world.LostSheets.UnionWith(world.Sheets.Where(sheet => sheet.PermitId == id));
        world.Sheets.ExceptWith(world.LostSheets);
        return Outcome.Done;
    }
}

/// <summary>A clerk adds a term.</summary>
[Step("terms", "POST /api/permits/{id}/renew", Weight = 15)]
internal sealed record Renew(Applicant Applicant, bool AfterGap) : PermitStep(Applicant)
{
    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var starts = OfficeWorld.GetTerms(world.FindPermit(Applicant)!)[^1].Ends.AddDays(AfterGap ? 2 : 1);
        var term = new PermitTerm(starts, starts.AddDays(1));
        var reply = await world.Staff.PostAsync($"/api/permits/{id}/renew", term);
        if (reply.IsSuccess)
        {
            world.ExpectTerm(Applicant, term);
        }

        return reply.Outcome;
    }
}

/// <summary>A clerk ticks all permits, and accepts the proposed renewals.</summary>
[Step("terms", "POST /api/permits/renew/preview", "POST /api/permits/renew")]
internal sealed record RenewAll : Step<OfficeWorld>
{
    protected override bool IsPossibleIn(OfficeWorld world) => world.Permits.Count > 0;

    protected override async Task<Outcome> RunInAsync(OfficeWorld world)
    {
        var ids = world.Permits.Select(permit => permit.Text("id"));
        var preview = (await world.Staff.PostAsync("/api/permits/renew/preview", new { ids })).Required();
        var permits = preview.Json.Items("permits").FindAll(permit => permit.Text("outcome") is "renewed");
        if (permits.Count == 0)
        {
            return Outcome.Refused;
        }

        var terms = permits.Select(permit => new { id = permit.Text("id"), term = permit["term"] });
        var reply = (await world.Staff.PostAsync("/api/permits/renew", new { permits = terms })).Required();
        Invariant.Holds(
            "views: a renewal does what its preview said",
            reply.Json.Items("permits").TrueForAll(permit => permit.Text("outcome") is "renewed"),
            $"{reply}"
        );
        world.Decisions.AboutEveryone();
        world.Decisions.CanBeUndoneWith((string?)reply.Json["importId"]);
        return Outcome.Done;
    }
}

/// <summary>A clerk removes the last or the first term.</summary>
[Step("terms", "DELETE /api/permits/{id}/terms/{starts}")]
internal sealed record RemoveTerm(Applicant Applicant, bool First) : PermitStep(Applicant)
{
    protected override bool IsPossibleIn(OfficeWorld world) => world.FindPermit(Applicant)?.Items("terms").Count > 1;

    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var terms = OfficeWorld.GetTerms(world.FindPermit(Applicant)!);
        var removed = terms[First ? 0 : ^1];
        world.Past.MayWithdraw(world.DaysOfPermits);
        var reply = (await world.Staff.DeleteAsync($"/api/permits/{id}/terms/{removed.Starts:O}")).Required();
        world.Expect(() =>
            Invariant.Holds(
                "permits: removing a term leaves the others",
                OfficeWorld.GetTerms(world.FindPermit(Applicant)!).SequenceEqual(terms.Except([removed])),
                world.FindPermit(Applicant)!.ToJsonString()
            )
        );
        return reply.Outcome;
    }
}

/// <summary>A clerk withdraws a permit.</summary>
[Step("withdrawal", "POST /api/permits/{id}/withdraw", Weight = 15)]
internal sealed record Withdraw(Applicant Applicant) : PermitStep(Applicant)
{
    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        world.Withdrawn.Add(id);
        world.Decisions.Decide(Applicant, $"terms of {world.GetName(id)}");
        return (await world.Staff.PostAsync($"/api/permits/{id}/withdraw")).Required().Outcome;
    }
}

/// <summary>A clerk takes a withdrawal back.</summary>
[Step("withdrawal", "POST /api/permits/{id}/reinstate")]
internal sealed record Reinstate(Applicant Applicant) : PermitStep(Applicant)
{
    protected override bool IsPossibleIn(OfficeWorld world) => world.FindPermit(Applicant)?["withdrawnAt"] is not null;

    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        world.Withdrawn.Remove(id);
        return (await world.Staff.PostAsync($"/api/permits/{id}/reinstate")).Required().Outcome;
    }
}

/// <summary>A clerk deletes a permit or a dossier, which may then be entered again.</summary>
[Step("withdrawal", "DELETE /api/permits/{id}", "DELETE /api/dossiers/{id}", Weight = 6)]
internal sealed record Delete(Applicant Applicant) : PermitStep(Applicant)
{
    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        world.Withdrawn.Remove(id);
        world.Past.MayCorrect(Applicant is Applicant.Cleo ? world.DaysOfDossier : world.DaysOfPermits);
        world.DossierSentAt = Applicant is Applicant.Cleo ? null : world.DossierSentAt;
        var reply = await world.Staff.DeleteAsync(
            Applicant is Applicant.Cleo ? $"/api/dossiers/{id}" : $"/api/permits/{id}"
        );
        world.Expect(() =>
            Invariant.Holds(
                "views: a deleted permit is not listed",
                !world.Permits.Exists(permit => permit.Text("id") == id),
                id
            )
        );
        return reply.Required().Outcome;
    }
}

/// <summary>An applicant's data is erased on request.</summary>
[Step("withdrawal", Weight = 3)]
internal sealed record Erase(Applicant Applicant) : PermitStep(Applicant)
{
    protected override Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var lastName = world.FindPermit(Applicant)!.Text("lastName");
        world.Erased.UnionWith(
            world.Permits.Where(permit => permit.Text("lastName") == lastName).Select(permit => permit.Text("id"))
        );
        return world.EraseAsync(lastName);
    }
}

/// <summary>A clerk issues a permit's QR code.</summary>
[Step("QR code", "POST /api/dossiers/{id}/certificate", Weight = 45)]
internal sealed record IssueCode(Applicant Applicant) : PermitStep(Applicant)
{
    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var reply = await world.Staff.PostAsync($"/api/dossiers/{id}/certificate", new { campaignId = "permits" });
        Invariant.Holds(
            "permits: a valid permit gets a QR code",
            reply.IsSuccess || world.FindPermit(Applicant)!.Text("status") is not "valid",
            $"{reply}"
        );
        if (reply.IsSuccess && !world.Codes.Exists(code => code.Id == reply.Json.Text("id") && !code.HasEnded))
        {
            world.Codes.Add(new(reply.Json.Text("id"), id));
        }

        return reply.Outcome;
    }
}

/// <summary>Staff of the event replace a QR code that its holder has lost.</summary>
[Step("QR code", Weight = 4)]
internal sealed record ReplaceCode(Applicant Applicant) : PermitStep(Applicant)
{
    protected override bool IsPossibleIn(OfficeWorld world) =>
        base.IsPossibleIn(world)
        && world.Codes.Exists(code => code.PermitId == world.GetId(Applicant) && !code.HasEnded);

    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var index = world.Codes.FindLastIndex(code => code.PermitId == id && !code.HasEnded);
        var reply = await world.Staff.PostAsync($"{OfficeWorld.Campaign}/certificates/{world.Codes[index].Id}/replace");
        world.Codes.Add(new(reply.Required().Json.Text("id"), id, IsReplacement: true));
        world.Codes[index] = world.Codes[index] with { HasEnded = true };
        return Outcome.Done;
    }
}

/// <summary>What staff of the event can try on the ticket of a permit.</summary>
internal enum TicketAction
{
    Renew,
    ChangeValidity,
    Transfer,
}

/// <summary>Staff of the event treat a permit's ticket like any other. It must still follow the permit.</summary>
[Step("QR code", Weight = 6)]
internal sealed record OverrideCode(Applicant Applicant, TicketAction Action) : PermitStep(Applicant)
{
    protected override bool IsPossibleIn(OfficeWorld world) =>
        base.IsPossibleIn(world)
        && world.Codes.Exists(code => code.PermitId == world.GetId(Applicant) && !code.HasEnded);

    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var code = world.Codes.Last(code => code.PermitId == id && !code.HasEnded);
        var path = $"{OfficeWorld.Campaign}/certificates/{code.Id}";
        var lastDay = world.Today.AddYears(5);
        var ticket = await world.Staff.GetJsonAsync(path);
        var reply = Action switch
        {
            TicketAction.Renew => await world.Staff.PutAsync(
                $"{path}/pass/extensions/{Guid.NewGuid()}",
                new { lastDay }
            ),
            TicketAction.ChangeValidity => await world.Staff.PutAsync(
                path,
                new
                {
                    data = ticket["data"],
                    metadata = ticket["metadata"],
                    validityEnd = World.At(lastDay),
                }
            ),
            _ => await world.Staff.PostAsync($"{path}/transfer", new { data = new { name = "Grace Hopper" } }),
        };
        Invariant.Holds(
            "permits: only the permit changes the validity and the holder of its QR code",
            !reply.IsSuccess && reply.Json.Text("code") is "ticket_follows_permit",
            $"{reply}"
        );
        return reply.Outcome;
    }
}

/// <summary>A patrol scans the newest QR code of a permit. A repeat scan does not matter for a permit.</summary>
[Step("QR code", Weight = 15)]
internal sealed record ScanCode(Applicant Applicant) : PermitStep(Applicant)
{
    protected override bool IsPossibleIn(OfficeWorld world) =>
        base.IsPossibleIn(world) && world.Codes.Exists(code => code.PermitId == world.GetId(Applicant));

    protected override async Task<Outcome> RunAsync(OfficeWorld world, string id)
    {
        var code = world.Codes.Last(code => code.PermitId == id);
        var now = world.Now.ToUnixTimeSeconds();
        var scan = new
        {
            certificate = code.Id,
            @event = Guid.NewGuid(),
            timestamp = now,
            answer = "ask",
        };
        var reply = await world.Public.PostAsync(
            $"/pointage/?uuid={world.Reader}",
            new
            {
                protocol = 2,
                now,
                events = new[] { scan },
            }
        );
        var answer = reply.Required().Json["data"]!["outcomes"]![$"{scan.@event}"]!.Text("answer");
        var isValid = !code.HasEnded && world.FindPermit(Applicant)!.Text("status") is "valid";
        Invariant.Holds(
            "permits: a QR code is valid when its permit is",
            isValid == (answer is "admitted" or "duplicate"),
            $"The scanner says {answer}."
        );
        return Outcome.Done;
    }
}

/// <summary>An administrator switches the reminders on or off.</summary>
[Step("reminders", "PUT /api/permits/reminders")]
internal sealed record SwitchReminders(bool Off) : Step<OfficeWorld>
{
    protected override async Task<Outcome> RunInAsync(OfficeWorld world) =>
        (await world.SwitchRemindersAsync(!Off)).Required().Outcome;
}

/// <summary>An administrator chooses who sees the plate.</summary>
[Step("correction", "PUT /api/permits/details/{id}", Weight = 3)]
internal sealed record ShowPlate(DetailAudience Audience) : Step<OfficeWorld>
{
    protected override async Task<Outcome> RunInAsync(OfficeWorld world) =>
        (
            await world.Staff.PutAsync(
                "/api/permits/details/plate",
                new { name = "Plate", audience = $"{Audience}".ToLowerInvariant() }
            )
        )
            .Required()
            .Outcome;
}
