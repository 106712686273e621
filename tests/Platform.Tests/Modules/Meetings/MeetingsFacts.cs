namespace Actors.Platform.Tests;

internal sealed class MeetingsFacts : ModuleFacts
{
    public override string AccessRules =>
        """
            meetings.manage           GET    /api/meetings
            meetings.write            POST   /api/meetings
            meetings.manage           GET    /api/meetings.xlsx
            meetings.read             GET    /api/meetings/by-public-id/{publicId}
            meetings.manage           GET    /api/meetings/removed-servers
            admin                     DELETE /api/meetings/removed-servers/{name}
            meetings.manage           GET    /api/meetings/servers
            admin                     POST   /api/meetings/servers
            admin                     DELETE /api/meetings/servers/{name}
            meetings.manage           GET    /api/meetings/servers/{name}
            admin                     PATCH  /api/meetings/servers/{name}
            meetings.manage           POST   /api/meetings/servers/{name}/test
            meetings.manage           GET    /api/meetings/waiting
            anyone                    DELETE /api/meetings/{guid}/decline
            anyone                    POST   /api/meetings/{guid}/decline
            anyone                    GET    /api/meetings/{guid}/lobby
            anyone                    DELETE /api/meetings/{guid}/lobby/{id}
            anyone                    PUT    /api/meetings/{guid}/lobby/{id}
            meetings.read             GET    /api/meetings/{id}/
            meetings.manage           GET    /api/meetings/{id}/attendance
            meetings.manage           GET    /api/meetings/{id}/history
            meetings.write            POST   /api/meetings/{id}/cancel
            meetings.write            POST   /api/meetings/{id}/close
            meetings.write            POST   /api/meetings/{id}/end
            meetings.write            DELETE /api/meetings/{id}/invitation-only
            meetings.write            PUT    /api/meetings/{id}/invitation-only
            meetings.read             GET    /api/meetings/{id}/links
            meetings.write            POST   /api/meetings/{id}/links
            meetings.write            DELETE /api/meetings/{id}/links/{linkId}
            meetings.read             GET    /api/meetings/{id}/links/{linkId}
            meetings.write            POST   /api/meetings/{id}/links/{linkId}/invitation
            meetings.read             GET    /api/meetings/{id}/recordings
            meetings.write            DELETE /api/meetings/{id}/recordings/{recordingId}
            meetings.write            POST   /api/meetings/{id}/reschedule
            meetings.write            POST   /bbb/{slug}/meeting/
            anyone                    GET    /bbb/{slug}/meeting/{guid}
            meetings.manage           GET    /bbb/{slug}/meeting/{guid}/attendance
            meetings.write            POST   /bbb/{slug}/meeting/{guid}/cancel
            meetings.write            POST   /bbb/{slug}/meeting/{guid}/end
            anyone                    GET    /bbb/{slug}/meeting/{guid}/ended/{token}
            anyone                    GET    /bbb/{slug}/meeting/{guid}/is-running
            anyone                    GET    /bbb/{slug}/meeting/{guid}/join/agent/{key}
            anyone                    POST   /bbb/{slug}/meeting/{guid}/join/agent/{key}
            anyone                    GET    /bbb/{slug}/meeting/{guid}/join/link/{key}
            anyone                    POST   /bbb/{slug}/meeting/{guid}/join/link/{key}
            anyone                    GET    /bbb/{slug}/meeting/{guid}/join/user/{key}
            anyone                    POST   /bbb/{slug}/meeting/{guid}/join/user/{key}
            meetings.read             GET    /bbb/{slug}/meeting/{guid}/links/
            meetings.write            POST   /bbb/{slug}/meeting/{guid}/links/
            meetings.write            DELETE /bbb/{slug}/meeting/{guid}/links/{id}
            meetings.write            POST   /bbb/{slug}/meeting/{guid}/links/{id}/invitation
            meetings.read             GET    /bbb/{slug}/meeting/{guid}/recordings
            meetings.write            DELETE /bbb/{slug}/meeting/{guid}/recordings/{recordingId}
            meetings.write            POST   /bbb/{slug}/meeting/{guid}/reschedule
            meetings.manage           GET    /console/meetings
            meetings.manage           GET    /console/meetings/servers
            meetings.manage           GET    /console/meetings/{reference:int}
            anyone                    GET    /sample/join
            anyone                    GET    /sample/room/{person}
            anyone                    POST   /sample/room/{person}/end
            anyone                    POST   /sample/room/{person}/leave
            anyone                    GET    /meeting/{guid}
            anyone                    GET    /meeting/{guid}/refused
            """;

    public override (string Route, string Body)[] LastingChanges =>
        [
            ("POST /api/meetings/servers", """{"name":"mallory","url":"http://127.0.0.1:1/","secret":"mallory"}"""),
            ("PATCH /api/meetings/servers/{name}", """{"url":"http://127.0.0.1:1/mallory/","secret":"mallory"}"""),
        ];

    public override string[] TemporaryChanges =>
        ["DELETE /api/meetings/servers/{name}", "DELETE /api/meetings/removed-servers/{name}"];

    public override string[] CacheableRoutes => ["GET /meeting/{guid}"];

    public override string[] SignedRoutes =>
        [
            "POST /bbb/{slug}/meeting/",
            "POST /bbb/{slug}/meeting/{guid}/cancel",
            "POST /bbb/{slug}/meeting/{guid}/end",
            "GET /bbb/{slug}/meeting/{guid}/links/",
            "POST /bbb/{slug}/meeting/{guid}/links/",
            "DELETE /bbb/{slug}/meeting/{guid}/links/{id}",
            "POST /bbb/{slug}/meeting/{guid}/links/{id}/invitation",
            "POST /bbb/{slug}/meeting/{guid}/reschedule",
        ];

    public override (string Path, bool NeedsToken)[] PathsWithGrainKeys =>
        [("/api/meetings/{0}/lobby", false), ("/api/meetings/{0}", true)];

    public override (string Name, string Route, string Page)[] Switches =>
        [("meetings", "/api/meetings/servers", "/console/meetings")];

    public override (string Name, string Path)[] PageAliases => [("meetings", "/meeting.html")];

    public override string[] PublicPages => ["/meeting/0198c0de-0000-7000-8000-000000000000"];

    public override (string Role, string Entries)[] RoleMenus => [("meetings", "Meetings")];

    public override string[] MenuEntries => ["Meetings"];

    public override string[] SecretSettings => ["Bbb:Servers:one:Secret", "Bbb:Servers:one:PreviousSecret"];

    public override string[] AddressSettings => ["Bbb:Servers:one:Url"];

    public override string[] NamedSettingArguments =>
        ["--Bbb:Servers:one:Url=https://bbb.example.org", "--Bbb:Pools:all=one"];

    public override string[] SelfExplanatorySettings => ["Bbb:Servers:*:Url"];

    public override (string Name, Type Type, Type Writer)[] JsonColumns =>
        [
            ("conference", typeof(MeetingEndedPayload), typeof(ColumnTypes)),
            ("bbb-server", typeof(BbbServerOptions), typeof(ColumnTypes)),
        ];

    public override string StorageWithoutWithdrawals =>
        """
            meeting meeting_host state:hand-over meeting_record meeting_recording_deletion webhook_conference
            meeting_occurrence
            """;
}
