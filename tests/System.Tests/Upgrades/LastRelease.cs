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
            # It is built by today's SDK, and runs on today's runtime.
            rm "$source/global.json"
            dotnet build "$source/api" -p:RollForward=Major -p:UseAppHost=false -v q -nodeReuse:false \
                -p:BuildWeb=false -p:NuGetAudit=false \
                -p:DebugType=none -p:TreatWarningsAsErrors=false -p:RestoreLockedMode=false
            rm -rf '{{programs}}'
            mkdir -p "$source/artifacts/bin/Actors.Api/debug/wwwroot" '{{programs}}/Actors.Api'
            mv "$source/artifacts/bin/Actors.Api/debug" '{{programs}}/Actors.Api/release'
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
