namespace Actors.Migrations;

/// <summary>The action for each text that version 2.1 wrote to the audit log. Never add a new action here.</summary>
internal static class FormerAuditActions
{
    /// <summary>
    /// A code, and its patterns. A pattern is an HTTP method with a whole path, in which <c>*</c> matches one segment,
    /// or the name of a console action. A name that several services used is followed by the start of its page's path.
    /// </summary>
    private const string Table = """
        platform.add_sample_data: AddSampleData, PUT /api/sample-data
        platform.remove_sample_data: RemoveSampleData, DELETE /api/sample-data
        platform.sign_in: POST /console/sign-in, POST /console/sign-in/*, POST /console/sign-in/passkey/*
        platform.sign_in: GET /console/oidc/*, POST /console/oidc/callback, OpenID
        platform.sign_out: POST /console/sign-out, POST /console/oidc/backchannel-logout
        platform.create_first_account: POST /console/setup
        platform.request_password_reset: POST /console/forgot-password
        platform.set_password: POST /console/link, POST /console/account/password
        platform.add_passkey: POST /console/account/passkeys
        platform.change_own_account: /console/account
        platform.guess_wrong: guess
        platform.view_team: Get /console/team, List /console/team, GET /api/staff, GET /api/staff/*
        platform.invite_staff: Invite /console/team, POST /api/staff
        platform.issue_sign_in_link: IssueLink, POST /api/staff/*/link
        platform.set_roles: SetRoles, PUT /api/staff/*/roles
        platform.deactivate_account: Deactivate, POST /api/staff/*/deactivate
        platform.reactivate_account: Reactivate, POST /api/staff/*/reactivate
        platform.delete_account: Delete /console/team, DELETE /api/staff/*
        platform.view_sessions: List /console/tokens, GET /api/sessions
        platform.end_session: End /console/team, End /console/tokens, DELETE /api/sessions/*
        platform.create_token: Create /console/tokens, POST /api/tokens, token create
        platform.revoke_token: Revoke /console/tokens, DELETE /api/tokens/*, token revoke
        platform.save_organisation: SaveOrganisation, PUT /api/organisation/profile
        platform.change_logo: SaveLogo, RemoveLogo, PUT /api/organisation/logo, DELETE /api/organisation/logo
        platform.change_public_address: SavePublicAddress, RemovePublicAddress, PUT /api/organisation/public-address
        platform.change_public_address: DELETE /api/organisation/public-address
        platform.switch_module: SwitchModule, PUT /api/organisation/modules/*
        platform.change_mail_server: SaveMailServer, RemoveMailServer, PUT /api/organisation/mail-server
        platform.change_mail_server: DELETE /api/organisation/mail-server
        platform.resume_mail: ResumeMail, POST /api/organisation/mail-server/resume
        platform.test_mail_server: TestMailServer, TestMail, POST /api/organisation/mail-server/test
        platform.test_mail_server: POST /api/settings/tests/mail
        platform.test_proxy_upload: POST /console/proxy-check/upload
        platform.record_backup: RecordBackup, POST /api/status/backup, backup
        platform.make_backup: MakeBackup
        platform.download_backup: GET /console/backups/*
        platform.confirm_date: ConfirmDate, POST /api/status/confirm-date
        platform.restore_backup: restore
        platform.confirm_loss: ConfirmLoss, POST /api/status/losses/*/confirm
        platform.forget_process: ForgetProcess, DELETE /api/status/processes/*
        platform.hide_setup_checklist: HideSetupChecklist
        platform.create_webhook: Create /console/webhooks, POST /api/webhooks
        platform.update_webhook: Update /console/webhooks, PUT /api/webhooks/*
        platform.enable_webhook: Enable, POST /api/webhooks/*/enable
        platform.disable_webhook: Disable, POST /api/webhooks/*/disable
        platform.replace_webhook_secret: ReplaceSecret, POST /api/webhooks/*/secret
        platform.test_webhook: Test /console/webhooks, POST /api/webhooks/*/test
        platform.delete_webhook: Delete /console/webhooks, DELETE /api/webhooks/*
        platform.list_deliveries: ListDeliveries, GET /api/webhooks/*/deliveries
        platform.resend_delivery: Resend /console/webhooks, POST /api/webhooks/*/deliveries/*/resend
        platform.skip_delivery: Skip, POST /api/webhooks/*/deliveries/*/skip
        platform.find_person: FindPerson, POST /api/privacy/search
        platform.export_personal_data: ExportPersonalData, POST /api/privacy/export, POST /api/privacy/export.html
        platform.erase_personal_data: ErasePersonalData, POST /api/privacy/erasures
        platform.get_erasure_status: GetErasureStatus, POST /api/privacy/erasures/status
        platform.change_retention: ChangeRetention, PUT /api/privacy/retention
        platform.view_list: List
        meetings.view_meetings: List /console/meetings, ListWaiting, ListHosts, ListClashes, PreviewHandOver
        meetings.view_meetings: ReadMeeting, GET /api/meetings, GET /api/meetings/*
        meetings.create_meeting: Create /console/meetings, POST /api/meetings, POST /bbb/*/meeting
        meetings.assign_host: AssignHost
        meetings.hand_over: HandOver /console/meetings
        meetings.reschedule: Reschedule, POST /api/meetings/*/reschedule, POST /bbb/*/meeting/*/reschedule
        meetings.cancel_meeting: CancelMeeting, POST /api/meetings/*/cancel, POST /bbb/*/meeting/*/cancel
        meetings.list_recordings: ListRecordings, GET /api/meetings/*/recordings, GET /bbb/*/meeting/*/recordings
        meetings.delete_recording: DeleteRecording, DELETE /api/meetings/*/recordings/*
        meetings.delete_recording: DELETE /bbb/*/meeting/*/recordings/*
        meetings.confirm_recordings_deleted: ConfirmRecordingsDeleted, DELETE /api/meetings/removed-servers/*
        meetings.end_meeting: End /console/meetings, POST /api/meetings/*/end, POST /api/meetings/*/close
        meetings.end_meeting: POST /bbb/*/meeting/*/end
        meetings.view_participants: GetAttendance, ListLinks, GET /api/meetings/*/attendance
        meetings.view_participants: GET /bbb/*/meeting/*/attendance, GET /api/meetings/*/links
        meetings.view_participants: GET /api/meetings/*/links/*, GET /bbb/*/meeting/*/links
        meetings.add_link: AddLink, POST /api/meetings/*/links, POST /bbb/*/meeting/*/links
        meetings.enable_shared_link: EnableSharedLink, DELETE /api/meetings/*/invitation-only
        meetings.require_invitation: RequireInvitation, PUT /api/meetings/*/invitation-only
        meetings.revoke_link: RevokeLink, DELETE /api/meetings/*/links/*, DELETE /bbb/*/meeting/*/links/*
        meetings.send_invitation: Invite /console/meetings, POST /api/meetings/*/links/*/invitation
        meetings.send_invitation: POST /bbb/*/meeting/*/links/*/invitation
        meetings.add_server: Add /console/meetings, POST /api/meetings/servers, PUT /api/meetings/servers/*
        meetings.change_server: Change /console/meetings, PATCH /api/meetings/servers/*
        meetings.remove_server: Remove /console/meetings, DELETE /api/meetings/servers/*
        meetings.test_server: Test /console/meetings, TestBbb, POST /api/meetings/servers/*/test
        meetings.test_server: POST /api/settings/tests/bbb
        push.send_notification: Send, POST /api/notifications, POST /api/notification/add
        push.repeat_notification: RepeatNotification
        push.edit_notification: EditNotification
        push.skip_notification: SkipNotification
        push.unskip_notification: UnskipNotification
        push.end_notification_series: EndNotificationSeries
        push.stop_notification: StopNotification, POST /api/push/messages/*/stop
        push.withdraw_notification: WithdrawNotification, POST /api/push/messages/*/withdraw
        push.create_topic: CreateTopic, POST /api/push/topics
        push.rename_topic: RenameTopic, PUT /api/push/topics/*
        push.remove_topic: RemoveTopic, DELETE /api/push/topics/*
        push.view_notifications: ListMessages, GetMessage, ListReceived, ListUpcomingMessages, ListSeriesMessages
        push.view_notifications: GET /api/push/upcoming, GET /api/push/messages, GET /api/push/messages/*
        push.view_notifications: GET /api/push/users/*/messages
        push.view_recipients: ListRecipients, ListUsers, GetUser, ListMembers, ListGroup
        push.view_recipients: GET /api/push/messages/*/recipients, GET /api/push/users, GET /api/push/users/*
        push.view_recipients: GET /api/push/groups/*, GET /api/groups/*/members
        push.change_group: ReplaceGroup, DeleteGroup, AddToGroup, RemoveFromGroup, POST /api/groups/*/members
        push.change_group: POST /api/groups/*/members/remove, PUT /api/groups/*/members, DELETE /api/groups/*/members
        push.create_user_token: CreateUserToken, POST /api/users/*/tokens
        push.test_push: TestPush, CreateTestLink, POST /api/settings/tests/push
        push.rotate_user_token_key: RotateUserTokenKey, POST /api/settings/secrets/user-token-key
        permits.view_permits: SearchPermits, GetPermit, PreviewRenewals, POST /api/permits/renew/preview
        permits.view_permits: GET /api/permits, GET /api/permits/*, GET /api/permits/*/handout.pdf
        permits.look_up_permit: LookUpPermit
        permits.save_permit_detail: SavePermitDetail, PUT /api/permits/details/*
        permits.delete_permit_detail: DeletePermitDetail, DELETE /api/permits/details/*
        permits.export_permits: ExportPermits, GET /api/permits.xlsx
        permits.fail_public_check: guess permits
        permits.enter_permit: EnterPermit, POST /api/permits
        permits.correct_permit: CorrectPermit, PUT /api/permits/*
        permits.renew_permit: RenewPermit, POST /api/permits/*/renew
        permits.renew_permits: RenewPermits, POST /api/permits/renew
        permits.remove_permit_term: RemovePermitTerm, DELETE /api/permits/*/terms/*
        permits.withdraw_permit: WithdrawPermit, POST /api/permits/*/withdraw
        permits.reinstate_permit: ReinstatePermit, POST /api/permits/*/reinstate
        permits.import_permits: ImportPermits, POST /api/permits/import
        permits.undo_permit_import: UndoPermitImport, POST /api/permits/imports/*/undo
        permits.view_dossiers: GetDossier, ListFaulty, SearchFaulty, GET /api/dossiers, GET /api/dossiers/*
        permits.save_dossier: SaveDossier, PUT /api/dossiers/*
        permits.import_dossiers: Import /console/permits, POST /api/dossiers/import
        permits.delete_dossier: DeleteDossier, DELETE /api/dossiers/*, DELETE /api/permits/*
        permits.issue_qr_code: Issue, POST /api/dossiers/*/certificate
        permits.view_alerts: ListAlerts, SearchAlerts, OpenAlerts, GET /api/alerts, GET /api/alerts.xlsx
        permits.view_alerts: GET /api/alerts/search, GET /api/20190501/alerts/download
        permits.change_alert: ChangeAlert, PATCH /api/alerts/*/*
        permits.delete_alerts: DeleteAlerts, DELETE /api/alerts, DELETE /api/20190501/alerts
        permits.get_report: GetReport, GET /api/permits/reports/*/*/report.xlsx
        permits.get_report: GET /api/20190501/monthly-reports/*/*/*/download
        permits.save_dossier_source: SaveDossierSource, PUT /api/permits/source
        permits.test_dossier_source: TestDossierSource, POST /api/permits/source/test
        permits.delete_earlier_dossiers: DeleteEarlierDossiers, POST /api/permits/source/earlier-dossiers/purge
        permits.save_permit_reminders: SavePermitReminders, PUT /api/permits/reminders
        permits.list_checks: ListChecks, GET /api/permits/checks
        permits.run_schedule: RunSchedule, POST /api/schedules/*/run, POST /api/20190501/alerts/sync-all
        permits.run_schedule: POST /api/20190501/monthly-reports/sync-all
        permits.preview_import: Preview /console/permits
        permits.preview_undo: PreviewUndo /console/permits
        print.check_member_number: GET /print/is_union_member
        print.view_members: SearchMembers, GetMember, ListMembers /console/print, GET /api/print/members
        print.view_members: GET /api/print/members/*, GET /api/print/members/*/*
        print.add_member: AddMember, POST /api/print/members
        print.update_member: UpdateMember, PUT /api/print/members/*/*
        print.set_general_limit: SetGeneralLimit, PUT /api/print/member-limit
        print.preview_import: POST /api/print/members/import/refused.xlsx, Preview /console/print
        print.import_members: PutMembers, POST /print/is_union_member, POST /api/print/members/*
        print.undo_member_import: UndoMemberImport, POST /api/print/member-imports/*/undo
        print.remove_member: RemoveMember, RemoveUnusedMembers, DeleteMember, DELETE /api/print/members/*
        print.remove_member: DELETE /api/print/members/*/*
        print.set_member_limit: SetMemberLimit, SetMemberLimits, PUT /api/print/members/*/*/limit
        print.grant_sheets: GrantSheets, POST /api/print/members/*/*/grants
        print.end_member_printers: EndMemberPrinters, DELETE /api/print/members/*/*/printers
        print.save_guest_printing: SaveGuestPrinting, PUT /api/print/guests
        print.search_files: SearchFiles, GET /api/print/desk/files, GET /api/print/desk/files/*/release
        print.show_pin: ShowPin, POST /api/print/desk/files/*/pin
        print.release_job: ReleaseJob, PUT /api/print/desk/files/*/release
        print.withdraw_job_release: WithdrawJobRelease, DELETE /api/print/desk/files/*/release
        print.refund_print: RefundPrint, PUT /api/print/desk/files/*/refunds/*
        print.cancel_job: CancelJob, CancelTerminalJob, DELETE /api/print/desk/files/*/job
        print.cancel_job: DELETE /api/print/terminals/*/jobs/*
        print.remove_file: RemoveFile, DELETE /api/print/desk/files/*
        print.create_terminal: CreateTerminal, ConfirmPairing, POST /api/print/terminals
        print.create_terminal: POST /api/print/terminals/pair
        print.rename_terminal: RenameTerminal, PATCH /api/print/terminals/*
        print.command_terminal: Command, POST /api/print/terminals/*/commands, POST /admin/*, POST /print/admin/*
        print.remove_terminal: RemoveTerminal, DELETE /api/print/terminals/*
        print.get_statistics: GetStatistics, GET /api/print/statistics, GET /api/print/statistics.csv
        print.get_statistics: GET /api/print/statistics.xlsx
        print.print_badge: PrintBadge, ReprintBadge, POST /api/campaigns/*/certificates/*/badge, POST /pointage/badge
        print.change_badge_printer: PairBadgePrinter, UnpairBadgePrinter, PUT /api/campaigns/*/readers/*/badge-printer
        print.change_badge_printer: DELETE /api/campaigns/*/readers/*/badge-printer
        print.preview_undo: PreviewUndo /console/print
        tally.create_campaign: CreateCampaign, POST /api/campaigns
        tally.save_campaign: SaveCampaign, RestrictReaders, SetCheckedOffline, PUT /api/campaigns/*
        tally.move_event: MoveEvent, POST /api/campaigns/*/move
        tally.preview_move: POST /api/campaigns/*/move/preview
        tally.save_sign_up_settings: SaveSignUpSettings, PUT /api/campaigns/*/sign-up
        tally.preview_sign_up_settings: POST /api/campaigns/*/sign-up/preview
        tally.unpublish_sign_up: UnpublishSignUp
        tally.allow_attendance_certificates: AllowAttendanceCertificates
        tally.list_sign_ups: ListSignUps, GET /api/campaigns/*/sign-ups
        tally.clear_lost_tickets: ClearLostTickets
        tally.view_lost_tickets: ListLostTickets, ExportLostTickets, GET /api/lost-tickets, GET /api/lost-tickets.csv
        tally.give_place: GivePlace, POST /api/campaigns/*/sign-ups/*/give-place
        tally.remove_sign_up: RemoveSignUp, DELETE /api/campaigns/*/sign-ups/*
        tally.copy_campaign: CopyCampaign, POST /api/campaigns/*/copy
        tally.archive_campaign: ArchiveCampaign, PUT /api/campaigns/*/archive
        tally.postpone_anonymisation: PostponeAnonymisation, PUT /api/campaigns/*/postponement
        tally.anonymise_campaign: AnonymiseCampaign, POST /api/campaigns/*/anonymise
        tally.delete_campaign: DeleteCampaign, DELETE /api/campaigns/*, POST /api/campaigns/*/delete
        tally.set_shop_device: SetShopDevice, PUT /api/campaigns/*/shop/device
        tally.preview_shop: POST /api/campaigns/*/shop/preview
        tally.connect_shop: ConnectShop, PUT /api/campaigns/*/shop
        tally.synchronise_shop: SynchroniseShop, POST /api/campaigns/*/shop/sync
        tally.disconnect_shop: DisconnectShop, DELETE /api/campaigns/*/shop
        tally.add_sessions: AddSessions, POST /api/campaigns/*/sessions
        tally.change_session: ChangeSession, PATCH /api/campaigns/*/sessions/*
        tally.delete_sessions: DeleteSession, DeleteUnusedSessions, DELETE /api/campaigns/*/sessions/*
        tally.delete_sessions: POST /api/campaigns/*/sessions/delete
        tally.call_off_session: CallOffSession, POST /api/campaigns/*/sessions/*/call-off
        tally.call_off_event: CallOffEvent, POST /api/campaigns/*/call-off
        tally.tell_waiting_list: TellWaitingList, POST /api/campaigns/*/move/notice
        tally.save_zone: SaveZone, PUT /api/campaigns/*/zones/*
        tally.close_zone: CloseZone, POST /api/campaigns/*/zones/*/close
        tally.reopen_zone: ReopenZone, POST /api/campaigns/*/zones/*/reopen
        tally.save_ticket_type: SaveTicketType, PUT /api/campaigns/*/ticket-types/*
        tally.delete_ticket_type: DeleteTicketType, DELETE /api/campaigns/*/ticket-types/*
        tally.set_type_days: SetTypeDays
        tally.apply_preset: ApplyPreset, POST /api/campaigns/*/presets/*
        tally.save_booking: SaveBooking, POST /api/campaigns/*/bookings
        tally.view_booking: FindBooking, ListBookingAtDesk, GET /api/campaigns/*/bookings/*
        tally.view_booking: GET /api/campaigns/*/desk/bookings/*
        tally.list_certificates: ListCertificates, GET /api/campaigns/*/certificates
        tally.search_at_desk: SearchAtDesk, POST /api/campaigns/*/desk/search
        tally.view_attendee: GetAttendee, GetCertificate, GetValidTicket, CheckAdmission
        tally.view_attendee: GET /api/campaigns/*/certificates/*, GET /api/campaigns/*/certificates/*/*
        tally.view_attendee: GET /qrcode/*/get-certificate/*, GET /qrcode/*/get-qrcode/*
        tally.export_attendance: ExportAttendance, GET /api/campaigns/*/attendance.csv
        tally.export_attendance: GET /api/campaigns/*/attendance.xlsx
        tally.list_roll: ListRoll, GET /api/campaigns/*/zones/*/roll
        tally.export_roll: ExportRoll, GET /api/campaigns/*/zones/*/roll.pdf
        tally.preview_import: Preview, POST /api/campaigns/*/import/refused.xlsx
        tally.import_people: ImportPeople, Import /console/campaigns, POST /api/campaigns/*/import
        tally.import_people: POST /api/campaigns/*/certificates/batch
        tally.save_certificate: SaveCertificate, POST /api/campaigns/*/certificates
        tally.save_certificate: PUT /api/campaigns/*/certificates/*, POST /qrcode/*/save-certificate
        tally.save_certificate: POST /qrcode/*/save-certificate/*
        tally.change_ticket: ChangeTicket, PATCH /api/campaigns/*/certificates/*
        tally.extend_pass: ExtendPass, PUT /api/campaigns/*/certificates/*/pass/extensions/*
        tally.undo_pass_extension: UndoPassExtension, POST /api/campaigns/*/certificates/*/pass/extensions/*/undo
        tally.apply_period: ApplyPeriod, POST /api/campaigns/*/ticket-types/*/apply-period
        tally.issue_pass: IssuePass, POST /api/campaigns/*/desk/members
        tally.send_new_ticket: SendNewTicket
        tally.change_ticket_types: ChangeTicketTypes
        tally.change_ticket_sessions: ChangeTicketSessions
        tally.preview_undo: PreviewUndo
        tally.undo_import: UndoImport, POST /api/campaigns/*/imports/*/undo
        tally.change_ticket_validities: ChangeTicketValidities
        tally.revoke_tickets: RevokeTickets, POST /api/campaigns/*/certificates/revoke
        tally.delete_tickets: DeleteTickets, POST /api/campaigns/*/certificates/delete
        tally.block_tickets: BlockTickets
        tally.unblock_tickets: UnblockTickets
        tally.replace_certificate: ReplaceCertificate, POST /api/campaigns/*/certificates/*/replace
        tally.transfer_certificate: TransferCertificate, POST /api/campaigns/*/certificates/*/transfer
        tally.revoke_certificate: Revoke /console/campaigns, POST /api/campaigns/*/certificates/*/revoke
        tally.send_codes: SendCodes, ResendCodes, ResendTickets, POST /api/campaigns/*/mailing
        tally.send_codes: POST /api/campaigns/*/mailing/resend
        tally.send_outdated: SendOutdated, POST /api/campaigns/*/mailing/outdated
        tally.resend_code: ResendCode, POST /api/campaigns/*/mails/*
        tally.stop_mailing: StopMailing, DELETE /api/campaigns/*/mailing
        tally.save_ticket_message: SaveTicketMessage, PUT /api/campaigns/*/mailing/message
        tally.preview_ticket_message: POST /api/campaigns/*/mailing/preview
        tally.list_mails: ListMails, GET /api/campaigns/*/mails
        tally.preview_badges: PreviewBadges
        tally.print_codes: PrintCodes, GET /api/campaigns/*/codes.pdf
        tally.check_in: CheckIn, POST /api/campaigns/*/certificates/*/check-in
        tally.check_out: CheckOut, POST /api/campaigns/*/certificates/*/check-out
        tally.check_in_attendees: CheckInAttendees
        tally.check_out_attendees: CheckOutAttendees, CheckOutEverybody, POST /api/campaigns/*/check-out
        tally.save_walk_in: POST /pointage/walk-ins
        tally.view_scans: ListLatestScans, ReadEvents, GET /api/campaigns/*/events, GET /api/campaigns/*/latest-scans
        tally.undo_scan: UndoScan, POST /api/campaigns/*/certificates/*/scans/*/undo
        tally.void_early_scans: VoidEarlyScans, POST /api/campaigns/*/early-scans/void
        tally.void_scans: VoidScans, POST /api/campaigns/*/readers/*/void
        tally.view_conflicts: ListOpenConflicts, ReadConflicts, GET /api/campaigns/*/conflicts
        tally.view_conflicts: GET /api/campaigns/*/conflicts/open
        tally.resolve_conflict: ResolveConflict, POST /api/campaigns/*/conflicts/*/resolve
        tally.add_reader: AddReader, POST /api/campaigns/*/readers, POST /qrcode/*/save-reader
        tally.save_reader: SaveReader, UpdateReader, PATCH /api/campaigns/*/readers/*, PUT /api/campaigns/*/readers/*
        tally.save_reader: POST /qrcode/*/save-reader/*
        tally.get_reader_link: GetReaderLink, GET /api/campaigns/*/readers/*/link, GET /qrcode/*/get-reader/*
        tally.end_reader: EndReader, POST /api/campaigns/*/readers/*/end
        tally.reopen_reader: ReopenReader, POST /api/campaigns/*/readers/*/reopen
        tally.replace_reader: ReplaceReader, POST /api/campaigns/*/readers/*/replace
        tally.dismiss_speed_warning: DismissSpeedWarning, DELETE /api/campaigns/*/readers/*/speed-warning
        tally.dismiss_finding: DismissFinding, PUT /api/campaigns/*/readiness/*/dismissal
        tally.restore_finding: RestoreFinding, DELETE /api/campaigns/*/readiness/*/dismissal
        tally.download_to_reader: GET /pointage/certificates, GET /pointage/snapshot
        tally.look_up_on_reader: GET /pointage/code/*, POST /pointage/barcode, SearchOnReader, POST /pointage/search
        tally.look_up_on_reader: GET /qrcode/*/read-metadata/*, read metadata
        tally.send_test_ticket: SendTestTicket, TestAttendeeMessage, POST /api/campaigns/*/mailing/test
        tally.send_test_ticket: POST /api/campaigns/*/messages/test
        tally.write_to_attendees: WriteToAttendees, PUT /api/campaigns/*/messages/*
        tally.preview_attendee_message: POST /api/campaigns/*/messages/preview
        tally.stop_attendee_message: StopAttendeeMessage, POST /api/campaigns/*/messages/*/stop
        tally.resume_attendee_message: ResumeAttendeeMessage, POST /api/campaigns/*/messages/*/resume
        tally.list_message_failures: ListMessageFailures, GET /api/campaigns/*/messages/*/failures
        tally.rotate_key: RotateKey, POST /api/campaigns/*/keys
        tally.erase_attendee: EraseAttendee, POST /api/campaigns/*/certificates/*/erasure
        """;

    public static IEnumerable<(string Code, string Pattern)> List() =>
        from line in Table.Split('\n', StringSplitOptions.TrimEntries)
        let fields = line.Split(": ")
        from pattern in fields[1].Split(", ")
        select (fields[0], pattern);
}
