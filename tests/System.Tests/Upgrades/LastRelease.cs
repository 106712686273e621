namespace Actors.SystemTests.Upgrades;

/// <summary>Provides the programs of version 2.2.0, from the repository's history.</summary>
internal static class LastRelease
{
    private const string Commit = "8ebfe3bc8be88371f9838b1999f42f73266b2f1a";

    /// <summary>Builds the API and the silo without web pages, symbols and other platforms, once per clone.</summary>
    /// <returns>A folder for <see cref="Programs.GetAssemblyPath"/>.</returns>
    public static async Task<string> BuildAsync()
    {
        var programs = Repository.PathOf($"artifacts/releases/{Commit}");
        await new Shell().RunAsync(
            $$"""
            [ ! -e '{{programs}}/Actors.Silo/release' ] || exit 0
            source=$(mktemp -d)
            trap 'rm -rf "$source"' EXIT
            git archive {{Commit}} | tar -xC "$source"
            # Today's SDK builds it, but it needs the .NET of its own time, which it therefore contains.
            rm "$source/global.json"
            dotnet build "$source/api" --self-contained --use-current-runtime -v q -nodeReuse:false -p:BuildWeb=false \
                -p:NuGetAudit=false -p:DebugType=none -p:TreatWarningsAsErrors=false -p:RestoreLockedMode=false
            rm -rf '{{programs}}'
            mkdir -p '{{programs}}/Actors.Api'
            mv "$source"/artifacts/bin/Actors.Api/debug* '{{programs}}/Actors.Api/release'
            mkdir -p '{{programs}}/Actors.Api/release/wwwroot'
            # As in a release, the silo runs on the API's libraries.
            cp --remove-destination '{{programs}}'/Actors.Api/release/Actors.{Api,Silo}.deps.json
            ln -s Actors.Api '{{programs}}/Actors.Silo'
            """,
            CancellationToken.None
        );

        // A ticket email has a PDF, whose fonts are built with the web pages.
        await new Shell().RunAsync(
            $"ln -sfn '{Repository.PathOf("api/wwwroot/fonts")}' '{programs}/Actors.Api/release/wwwroot/fonts'",
            CancellationToken.None
        );
        return programs;
    }
}
