# nodes: where it runs. Each folder is a library of its own; cli is the program.
foreach(folder IN ITEMS
    common/http common/support common/link common/sandbox common/store common/health common/process
    common/client common/account common/settings common/import common/acme
    home/reach home/scan home/media home/auth home/subsonic home/api home/dlna home/transcode
    home/visit home/renderer home/https home/lan home/setup home/local home/gateway home/backup
    home/screen home/outside home/jellyfin home/roles home/embed
    cluster/events cluster/relay cluster/site cluster/edge cluster/fleet cluster/admin cluster/roles
    cluster/publish cluster/query
    drills/network drills/live drills/stress
    launch cli)
  add_subdirectory(${folder})
endforeach()
