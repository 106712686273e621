using static Actors.ApiKit.StorageKind;

namespace Actors.ApiKit;

/// <summary>Declares every table and grain state as personal or not. A test fails if one is missing.</summary>
/// <remarks>
/// A personal one also needs a handler that erases it, a retention rule, a marker in <c>MarkerScenario</c> and a row in
/// docs/reference/personal-data.md.
/// </remarks>
public static class PersonalDataCatalog
{
    internal static IReadOnlyList<ModulePersonalData> Modules { get; } = TestModules.CreateAll<ModulePersonalData>();

    public static ImmutableArray<StorageDeclaration> Tables { get; } =
    [
        .. Modules.SelectMany(module => module.Tables),
        // Staff
        new("staff_account", Deleted, "Name, email address and password hash"),
        new("former_staff", Pseudonymous, "A keyed hash of a deleted account's address"),
        new("staff_passkey", Deleted, "Name and public key of a passkey"),
        new("staff_link", Deleted, "An account's invitation and reset links"),
        new("staff_challenge", Deleted, "Name and email address while a passkey is added"),
        new("console_session", Deleted, "Name, IP address and browser"),
        new("api_token", NotPlanted, "The creator's name, which only the console records"),
        new("used_nonce", NotPersonal, "Random numbers from signed URLs"),
        new("used_login", NotPlanted, "User IDs, only with an identity provider"),
        // Shared
        new("mail", Blanked, "Recipient and content"),
        new("webhook_delivery", Deleted, "Events about tickets, members, meetings, users and dossiers"),
        new("history_entry", Deleted, "The changes of permits and meetings, with staff's reasons"),
        new("audit_event", Blanked, "Staff names, IP addresses and targets of actions"),
        new("audit_subject", Blanked, "The IDs and names of what an audited action concerned"),
        new("erasure", NotPlanted, "A record's ID and traces, only while an erasure runs"),
        new("webhook", NotPlanted, "The operator's contact address, which no request erases"),
        new("setting", NotPlanted, "Keys, and the staff member who last recorded a backup"),
        new("fact", Pseudonymous, "What a record adds to the totals, until the record is removed"),
        new("total", NotPersonal, "Sums by day"),
        new("total_name", NotPersonal, "Names of events, servers, terminals and groups"),
        new("data_gap", NotPersonal, "The last days for which something is missing"),
        new("retention_period", NotPersonal, "Chosen periods"),
        new("import_choices", NotPersonal, "The uses of columns, and hashes of headers and categories"),
        new("retention_setting", NotPersonal, "Configured periods"),
        new("organisation_setting", NotPersonal, "The organisation's profile, logo, modules and mail server"),
        new("cluster_process", NotPersonal, "Heartbeats and settings of processes"),
        new("finding_period", NotPersonal, "Past findings of the status page, without names of records"),
        new("job_run", NotPersonal, "When jobs last ran"),
        new("lease", NotPersonal, "Which process leads a job"),
        new("log_head", NotPersonal, "Log positions"),
        new("webhook_cursor", NotPersonal, "Log positions"),
        new("probe", NotPersonal, "Test writes"),
        new("schemaversions", NotPersonal, "Applied migration scripts"),
        new("storage_epoch", NotPersonal, "When the database was restored or failed over"),
        new("storage_generation", NotPersonal, "The ID of a PostgreSQL database"),
        // Orleans
        new("grain_state", Blanked, "The grain states, which are declared one by one below"),
        new("reminder", Pseudonymous, "Keys of grains that have work pending"),
        new("orleansquery", NotPersonal, "SQL statements"),
        new("cluster", NotPersonal, "The version of the membership"),
        new("membership_copy", NotPersonal, "Addresses of silos"),
        new("silo", NotPersonal, "Addresses of silos"),
    ];

    public static ImmutableArray<StorageDeclaration> GrainStates { get; } =
    [.. Modules.SelectMany(module => module.GrainStates)];
}
