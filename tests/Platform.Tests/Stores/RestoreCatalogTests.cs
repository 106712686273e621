namespace Actors.Platform.Tests.Stores;

/// <summary>Makes the author of a table or a grain state decide what a restore must keep of it.</summary>
public sealed class RestoreCatalogTests
{
    private const string PlatformStorageWithoutWithdrawals = """
        audit_event audit_subject cluster cluster_process console_session erasure former_staff grain_state import_choices
        finding_period history_entry
        job_run lease log_head membership_copy orleansquery probe reminder retention_setting schemaversions silo
        staff_challenge staff_link storage_epoch storage_generation used_login used_nonce webhook_cursor webhook_delivery
        data_gap fact total total_name
        """;

    private static readonly IReadOnlyList<ModuleSchema> s_schemas = SiloModules.All.GetSchemas();

    [Fact]
    public void Storage_OfEveryModule_IsComparedOrDeclaredFreeOfWithdrawals()
    {
        var compared = PlatformRestoreKinds
            .ListWithdrawals(s_schemas)
            .SelectMany(kind => kind.Tables)
            .Select(table => table.StateName is { } state ? $"state:{state}" : table.Source);
        var declared = ModuleFacts
            .All.Select(facts => facts.StorageWithoutWithdrawals)
            .Append(PlatformStorageWithoutWithdrawals)
            .SelectMany(names => names.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries));
        var existing = PersonalDataCatalog
            .Tables.Select(table => table.Name)
            .Concat(PersonalDataCatalog.GrainStates.Select(state => $"state:{state.Name}"));

        Assert.Empty(
            existing
                .Except(compared.Concat(declared))
                .Select(name => $"Add {name} to ModuleSchema.Withdrawals, or to StorageWithoutWithdrawals.")
        );
        Assert.Empty(declared.Except(existing.Except(compared)));
    }

    /// <summary>That a table is compared does not mean that a new permission in one of its values is.</summary>
    [Fact]
    public void Permissions_OfEveryRecord_AreDeclaredAsKeptOrNot()
    {
        var organisation = new PermissionRecord(
            typeof(Organisations.OrganisationDetails),
            Kept: "EmbeddingSites",
            NotKept: "",
            Other: "Name Colour LegalNoticeUrl PrivacyUrl AccessibilityUrl ContactUrl ContactEmail Phone Address "
                + "MemberNumberLabel Language TimeZone OfferedLanguages"
        );
        var role = new PermissionRecord(
            typeof(RoleAssignment),
            Kept: "Role Campaigns ExpiresAt",
            NotKept: "",
            Other: ""
        );

        Assert.All(ModuleFacts.All.SelectMany(facts => facts.PermissionRecords).Concat([organisation, role]), record =>
            Assert.Equal(
                record
                    .Type.GetProperties()
                    .Where(property => property.CanWrite)
                    .Select(property => property.Name)
                    .Order(StringComparer.Ordinal),
                $"{record.Kept} {record.NotKept} {record.Other}"
                    .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                    .Order(StringComparer.Ordinal)
            )
        );
    }

    [Fact]
    public void Kinds_OfAllModules_HaveUniqueNamesAndShareTheirTables()
    {
        var kinds = PlatformRestoreKinds.ListWithdrawals(s_schemas).Concat(PlatformRestoreKinds.ListLosses(s_schemas));

        Assert.Distinct(kinds.Select(kind => kind.Name));
        Assert.Distinct(kinds.SelectMany(kind => kind.Tables).Distinct().Select(table => table.Name));
    }
}
