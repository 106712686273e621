namespace Actors.Permits;

/// <summary>Lays out figures for emails. The blocks need no pictures, and fit a phone.</summary>
internal static class FigureMails
{
    /// <summary>Gmail cuts off an email at 102 kB.</summary>
    private const int MaxDepartments = 110;

    /// <summary>Returns the blocks that a template shows as <c>figures</c>, below a banner.</summary>
    public static OutgoingMail Build(Overview overview, OrganisationProfile organisation, Language language)
    {
        var mail = new MailBuilder(organisation, language).SetBanner(
            overview.Period.IsMonth ? language.L("Monthly report") : language.L("Weekly figures"),
            overview.Period.Format(language),
            overview.Department?.GetLabel(language) ?? (overview.HasDossiers ? language.L("All departments") : null)
        );
        if (overview.Gap is { } gap)
        {
            mail.AddNotice(gap.Describe(language));
        }

        if (overview.HasDossiers)
        {
            mail.AddFigures([.. Metric.OfDossiers.Select(CreateFigure)]);
            AddComparison(Metric.Decided, Metric.DecisionsByKind);
            AddComparison(Metric.Backlog, Metric.BacklogByAge);
        }

        if (overview.Departments.Length > 1)
        {
            AddDepartments(mail, overview, language);
        }

        if (overview.HasRegister)
        {
            var heading = overview.HasDossiers ? ManualPermits.Group.GetLabel(language) : null;
            mail.AddFigures([.. Metric.OfRegister.Select(CreateFigure)], heading);
        }

        foreach (var footnote in overview.ListFootnotes([overview.Current, overview.Previous], language))
        {
            mail.AddFootnote(language.Translate(footnote));
        }

        AddLink(mail, organisation, overview.Period, overview.Department, language);
        return mail.Build("figures", new MailParty(""), subject: "");

        MailFigure CreateFigure(Metric metric)
        {
            var before = language.L("before: {value}", metric.Format(overview.Previous, language));
            var change = metric.GetChange(overview.Current, overview.Previous);
            return new(
                language.Translate(metric.Label),
                metric.Format(overview.Current, language),
                change is { } percent ? [before, Metric.FormatChange(percent, language)] : [before]
            );
        }

        void AddComparison(Metric total, ImmutableArray<Metric> parts)
        {
            ImmutableArray<string> periods = overview.Period.IsMonth
                ? [FormatMonth(overview.Current), FormatMonth(overview.Previous)]
                : [language.L("This week"), language.L("Week before")];
            mail.AddTable(
                new(language.Translate(total.Label), periods),
                [.. parts.Select(part => CreateRow(language.Translate(part.Label), part))],
                CreateRow(language.L("Total"), total)
            );
        }

        string FormatMonth(Figures month) => month.From.ToString("MMMM", language.Culture);

        MailRow CreateRow(string label, Metric metric) =>
            new(label, [metric.Format(overview.Current, language), metric.Format(overview.Previous, language)]);
    }

    /// <summary>Returns the email about corrected reports, without its workbooks and recipients.</summary>
    public static OutgoingMail Build(ReportCorrection correction, OrganisationProfile organisation, Language language)
    {
        var months = correction.Changes.GroupBy(change => FigurePeriod.OfMonth(change.After.Month)).ToList();
        var monthNames = string.Join(", ", months.Select(month => month.Key.Format(language)));
        var mail = new MailBuilder(organisation, language)
            .SetBanner(language.L("Corrected monthly reports"), monthNames)
            .AddText(
                language.L(
                    "Dossiers arrived or changed after these reports were sent. Here are the corrected decisions. The new figures of all departments are attached, and the console has each department’s workbook."
                )
            );
        ImmutableArray<string> headings =
        [
            .. Metric.DecisionsByKind.Select(metric => language.Translate(metric.Label)),
        ];
        foreach (var month in months)
        {
            mail.AddTable(new(month.Key.Format(language), headings), [.. month.Select(CreateRow)], total: null);
        }

        AddLink(mail, organisation, months[^1].Key, department: null, language);
        var subject = language.L("Permits: corrected figures for {months}", monthNames);
        return mail.Build(PermitMailIds.ForCorrection(correction), new MailParty(""), subject);

        MailRow CreateRow(ReportChange change) =>
            new(
                change.After.Group.GetLabel(language),
                [
                    Compare(change.Before.Accepted, change.After.Accepted),
                    Compare(change.Before.Refused, change.After.Refused),
                    Compare(change.Before.Dismissed, change.After.Dismissed),
                ]
            );

        string Compare(int before, int after) =>
            before == after
                ? language.FormatNumber(after)
                : language.L("{before} → {after}", language.FormatNumber(before), language.FormatNumber(after));
    }

    private static void AddDepartments(MailBuilder mail, Overview overview, Language language)
    {
        var rows = overview
            .Departments.Take(MaxDepartments)
            .Select(department => CreateRow(department.Group.GetLabel(language), department.Current));
        mail.AddTable(
            new(
                language.L("Departments"),
                [.. Metric.OfDossiers.Select(metric => language.Translate(metric.ShortLabel))]
            ),
            [.. rows],
            CreateRow(language.L("Total"), overview.Current)
        );
        if (overview.Departments.Length > MaxDepartments)
        {
            mail.AddFootnote(language.L("The overview has the other departments. The total includes them."));
        }

        MailRow CreateRow(string label, Figures figures) =>
            new(label, [.. Metric.OfDossiers.Select(metric => metric.Format(figures, language))]);
    }

    private static void AddLink(
        MailBuilder mail,
        OrganisationProfile organisation,
        FigurePeriod period,
        DossierGroup? department,
        Language language
    )
    {
        if (organisation.PublicUrl is { } site)
        {
            var group = department is null ? "" : $"&group={Uri.EscapeDataString(department.Id)}";
            mail.AddButton(
                new(language.L("Open the overview"), $"{site}/console/permits/overview?period={period}{group}")
            );
        }
    }
}
