namespace Actors.Platform.Tests;

/// <summary>A module's rows in the checks of the whole product. Name the subclass <c>{Module}Facts</c>.</summary>
internal abstract class ModuleFacts
{
    /// <summary>The facts of every module, in the order of <see cref="ApiModules"/>.</summary>
    public static IReadOnlyList<ModuleFacts> All { get; } =
    [
        .. from module in ApiModules.All
        let name = $"{ProductAssemblies.GetFolderName(module)}Facts"
        select TestModules.CreateAll<ModuleFacts>().SingleOrDefault(facts => facts.GetType().Name == name)
            ?? throw new InvalidOperationException($"Add the class {name} to tests/Platform.Tests/Modules."),
    ];

    /// <summary>Who may call each route and hub method. <c>AccessTests</c> describes the format.</summary>
    public virtual string AccessRules => "";

    /// <summary>Settings that map every optional route, and lift limits on failed attempts.</summary>
    public virtual (string Name, string Value)[] AccessSettings => [];

    /// <summary>The admin routes that refuse a temporary administrator, with a body for which they do.</summary>
    public virtual (string Route, string Body)[] LastingChanges => [];

    /// <summary>The other admin routes that make a change.</summary>
    public virtual string[] TemporaryChanges => [];

    /// <summary>The routes whose responses are the same for every caller and contain no personal data.</summary>
    public virtual string[] CacheableRoutes => [];

    /// <summary>The routes that accept a URL signed by Publik.</summary>
    public virtual string[] SignedRoutes => [];

    /// <summary>Paths that name a grain. <c>UnknownKeyTests</c> describes the placeholders.</summary>
    public virtual (string Path, bool NeedsToken)[] PathsWithGrainKeys => [];

    /// <summary>The module's name in the settings, with a documented route and a page that it hides.</summary>
    public virtual (string Name, string Route, string Page)[] Switches => [];

    /// <summary>Other paths of the module's public pages.</summary>
    public virtual (string Name, string Path)[] PageAliases => [];

    /// <summary>The pages that must link to the privacy notice.</summary>
    public virtual string[] PublicPages => [];

    /// <summary>The menu entries that each of the module's roles sees.</summary>
    public virtual (string Role, string Entries)[] RoleMenus => [];

    /// <summary>What the module adds to an administrator's menu.</summary>
    public virtual string[] MenuEntries => [];

    /// <summary>The settings whose values must never be shown.</summary>
    public virtual string[] SecretSettings => [];

    /// <summary>The settings that hold a URL, which may contain a password.</summary>
    public virtual string[] AddressSettings => [];

    /// <summary>An example of each setting whose name contains a part that the operator chooses.</summary>
    public virtual string[] NamedSettingArguments => [];

    /// <summary>The settings whose label needs no explanation.</summary>
    public virtual string[] SelfExplanatorySettings => [];

    /// <summary>
    /// The tables and grain states (<c>state:name</c>) that no withdrawal of a restore reads, separated by white space.
    /// If staff or users can take something back in one, say so under "Not kept" in docs/reference/backups.md.
    /// </summary>
    public virtual string StorageWithoutWithdrawals => "";

    /// <summary>
    /// The stored records with permissions among their properties, and what a restore does about each.
    /// </summary>
    public virtual PermissionRecord[] PermissionRecords => [];

    /// <summary>The types in JSON columns, each with the class that holds its serializer options.</summary>
    public virtual (string Name, Type Type, Type Writer)[] JsonColumns => [];
}
