#!/usr/bin/env bash
# Makes the sample library of `hearth up`, which carries this script. Every picture and melody is a
# formula that FFmpeg evaluates, and every name is invented. $FFMPEG names another FFmpeg.
#
#   deploy/sample_library.sh FOLDER [PART...]     parts: music book film series photos history
set -euo pipefail

ff() { "${FFMPEG:-ffmpeg}" -nostdin -loglevel error -filter_complex_threads 1 -y "$@"; }

# How often each part calls `made`.
declare -rA steps=([music]=8 [book]=1 [film]=5 [series]=2 [photos]=1 [history]=0)

# made WHAT: reports progress. The parts run side by side, so they count their steps as files.
made() {
  : >"$work/$1.made"
  local finished=("$work"/*.made) format='  %2d of %d: %s\n'
  [[ ! -t 2 ]] || format='\r\033[K  %2d of %d: %s'
  # shellcheck disable=SC2059
  printf "$format" "${#finished[@]}" "$all_steps" "$1" >&2
}

# shape COLOUR SIZE FORMULA: prints a filter graph of one colour, whose opacity is the formula.
shape() {
  echo "color=0x$1:$2,trim=end_frame=1,format=rgba[paint];
    color=s=$2,trim=end_frame=1,format=gray,geq='255*clip($3,0,1)'[mask];[paint][mask]alphamerge"
}

# cover FILE BACK FRONT FORMULA
cover() {
  mkdir -p "${1%/*}"
  ff -filter_complex "color=0x$2:600x600[back];$(shape "$3" 600x600 "$4")[front];
    [back][front]overlay=format=rgb,gblur=0.6" -frames:v 1 -q:v 2 "$1"
}

# tune SEED: prints a filter graph of 16 plucked notes of a pentatonic scale over a bass, which can
# be repeated.
tune() {
  local beat="0.$((28 + $1 * 7 % 17))" key=$((196 + $1 * 37 % 98))
  local step="floor(4.5+2.6*sin(ld(0)*0.$((50 + $1 * 13 % 49)))+1.9*sin(ld(0)*2.1+$1))"
  echo "aevalsrc=s=16000:exprs='st(0,floor(t/$beat));st(1,t-ld(0)*$beat);
    if(lt(ld(1),0.0001),st(2,2*PI*$key*pow(2,floor(2.4*$step)/12)));
    st(3,mod(t,4*$beat));
    0.3*sin(ld(2)*ld(1)+exp(-9*ld(1))*sin(2*ld(2)*ld(1)))*exp(-4*ld(1))*(1-ld(1)/$beat)+
    0.2*sin(PI*$key*ld(3)*(1-mod(floor(ld(0)/8),2)/4))*(1-ld(3)/4/$beat)',atrim=end=$((
    ${beat#0.} * 160))ms,aecho=1:0.9:210:0.25"
}

# melody FILE SEED
melody() { ff -f lavfi -i "$(tune "$2")" "$1"; }

# album TITLE ARTIST GENRE YEAR BACK FRONT FORMULA TRACK...
# Starting FFmpeg takes as long as making a track, so each call handles all the tracks.
album() {
  local title="$1" artist="$2" genre="$3" year="$4" folder="Music/$2/$1" number=0 track
  local tunes=() melodies=() loops=() tracks=()
  cover "$folder/cover.jpg" "$5" "$6" "$7"
  for track in "${@:8}"; do
    seed=$((seed + 1))
    tunes+=(-f lavfi -i "$(tune "$seed")")
    melodies+=(-map "$number" "$work/song$number.mp3")
    loops+=(-stream_loop -1 -t $((130 + seed * 41 % 110)) -i "$work/song$number.mp3")
    tracks+=(-map "$number" -c copy -metadata "title=$track" -metadata "artist=$artist"
      -metadata "album=$title" -metadata "genre=$genre" -metadata "date=$year"
      -metadata "track=$((number + 1))" "$folder/0$((number + 1)) $track.mp3")
    number=$((number + 1))
  done
  ff "${tunes[@]}" "${melodies[@]}"
  ff "${loops[@]}" "${tracks[@]}"
  made "the album $title"
}

music() {
  local seed=0
  album "Blue Hour" "Marlow Trio" Jazz 2019 12305c e6efdf \
    'lt(hypot(X-300,Y-290),150)*gt(hypot(X-380,Y-240),130)' "Last Tram" "Half Moon" "Closing Time"
  album Embers "Ash & Alder" Folk 2022 8c1c1a f7b035 \
    'lt(abs(X-300)+abs(Y-300),200)' Kindling "Slow Burn" "What the Smoke Said"
  album "Field Notes" "Ash & Alder" Folk 2018 f0dfb2 66733c \
    'lt(hypot(mod(X,120)-60,mod(Y,120)-60),30)' Clover "Stone Wall" "Rain by Noon"
  album "First Light" "Paper Lanterns" Pop 2021 4a245e f6c466 \
    'lt(hypot(X-300,Y-320),190)*(lt(Y,350)+gt(Y,349)*lt(mod(Y,40),18))' Dawn "Open Window" Noon
  album "Northern Line" "Fjell Quartet" Classical 2016 8fb6c4 1e2a44 \
    'gt(Y,230+abs(mod(X,300)-150))' Ascent "Above the Trees" Descent
  album Rings "Marlow Trio" Jazz 2023 34494e eb8456 \
    'lt(mod(hypot(X-210,Y-370),70),40)' "Skipping Stones" Ripple "Round Again"
  album Signal "Low Orbit" Electronic 2024 2b0f5e 4db5e6 \
    'lt(abs(mod(X,60)-30),16)*lt(abs(Y-300),230*sin(X*PI/600))' Carrier Handshake "Long Wave"
  album Tides "Low Orbit" Ambient 2020 1b6b77 d0eedc \
    'lt(mod(Y+40+20*sin(X/48),70),12)' "Slack Water" Undertow "Spring Tide"
}

# chapters SECONDS TITLE...: prints FFmpeg's metadata for chapters of that length.
chapters() {
  local start=0 title
  echo ";FFMETADATA1"
  for title in "${@:2}"; do
    printf '[CHAPTER]\nTIMEBASE=1/1\nSTART=%d\nEND=%d\ntitle=%s\n' "$start" $((start + $1)) "$title"
    start=$((start + $1))
  done
}

book() {
  local folder="Audiobooks/The Lighthouse Keeper"
  cover "$folder/cover.jpg" 16233b f4d58d \
    'gt(gt(Y,190)*lt(abs(X-300),Y/9)*lt(mod(Y,90),70)+lt(abs(Y-150),abs(X-300)/5),0)'
  # Debian's FFmpeg can speak. With another, the book is a melody.
  ff -f lavfi -i "flite=voice=slt:text='The keeper climbed the stairs each night. She lit the lamp,
    and counted the ships. One night, a ship was missing. So she kept the light burning, until the
    morning brought it home.',apad=pad_dur=2" "$work/book.wav" 2>/dev/null ||
    melody "$work/book.wav" 40
  ff -i "$work/book.wav" -b:a 32k "$work/book.m4a"
  chapters 240 "The Stairs" "The Missing Ship" "Morning" >"$work/book.txt"
  ff -stream_loop -1 -i "$work/book.m4a" -i "$work/book.txt" -map 0 -map_chapters 1 -t 720 -c copy \
    -metadata "title=The Lighthouse Keeper" -metadata "album=The Lighthouse Keeper" \
    -metadata "artist=Hearth Stories" -metadata date=2020 -movflags +faststart \
    "$folder/The Lighthouse Keeper.m4b"
  made "the audiobook"
}

# The colours of a landscape: the sky's top, its horizon, the sun and the nearest hills. The last
# number is the sun's height.
declare -rA palettes=(
  [dawn]="4a3f78 f6b48c fff1c9 2b2140 205" [noon]="3f8fd2 d6ecf5 fffbe6 1f4d3a 70"
  [dusk]="2b1b4d f0703c ffd27a 1d0f24 215" [night]="070d26 2c4a7c e6efdf 050914 100")

# landscape TIME SEED [STRIDE]: prints a filter graph of a sky and three ranges of hills. They pass
# at three speeds, and are where they began after 120 frames, of which it gives every STRIDE-th.
# A formula is slow, so each covers few points.
landscape() {
  local top horizon sun hills height range
  read -r top horizon sun hills height <<<"${palettes[$1]}"
  echo "color=0x$top:960x540,trim=end_frame=1[sky];
    $(shape "$horizon" 2x540 'Y/380'),scale=960:540[haze];
    $(shape "$sun" 84x84 '40-hypot(X-42,Y-42)')[sun];
    [sky][haze]overlay[lit];
    [lit][sun]overlay=$((260 + $2 * 97 % 360)):$height,loop=-1:1,settb=1/24,setpts=N[scene0];"
  for range in 1 2 3; do
    local speed=$((range * 2 + 2))  # In pixels a frame.
    local angle="X*PI/$((speed * 60))"
    local ridge="46+26*sin($angle+$2*$range)+14*sin(3*$angle+$2)+4*sin(7*$angle)"
    echo "$(shape "$hills" $((speed * 120))x92 "Y-($ridge)"),pad=iw:240:color=0x$hills,
      colorchannelmixer=aa=$range/4+0.25,loop=2:1,tile=3x1,format=yuva420p,loop=-1:1,
      settb=1/24,setpts=N,crop=960:240:mod(n*${3:-1}\,120)*$speed:0[hills$range];
      [scene$((range - 1))][hills$range]overlay=0:$((246 + range * 56))[scene$range];"
  done
  echo "[scene3]null"
}

# still FILE TIME SEED [FILTER]
still() {
  mkdir -p "${1%/*}"
  ff -filter_complex "$(landscape "$2" "$3"),${4:-null}" -frames:v 1 -q:v 2 "$1"
}

# scene FILE TIME SEED [OPTION...]: 5 s that can be repeated.
scene() {
  ff -filter_complex "$(landscape "$2" "$3")" -r 24 -frames:v 120 -c:v libx264 -preset superfast \
    -g 40 -bf 0 "${@:4}" "$1"
}

# video FILE SECONDS SEED OPTION...: adds a melody to the picture that the options name.
video() {
  mkdir -p "${1%/*}"
  melody "$work/$3.m4a" "$3"
  ff -stream_loop -1 -i "$work/$3.m4a" "${@:4}" -map 1:v -map 0:a -t "$2" -c copy \
    -metadata:s:a language=eng -movflags +faststart "$1"
}

# The encoder pads the film to 4 Mbit/s. A browser could otherwise fetch all of it at once, and
# there would be no stream left to lose.
film() {
  local name="Films/A Day in the Hills (2024)/A Day in the Hills (2024)" time repeat second
  for time in dawn noon dusk night; do
    scene "$work/$time.mp4" "$time" 1 -b:v 4M -maxrate 4M -bufsize 1M -x264-params filler=1
    for ((repeat = 0; repeat < 18; repeat++)); do echo "file $time.mp4"; done
    made "the film's $time"
  done >"$work/film.list"
  chapters 90 Dawn Noon Dusk Night >"$work/film.txt"
  video "$name.mp4" 360 31 -f concat -i "$work/film.list" -i "$work/film.txt" -map_chapters 2
  still "$name-poster.jpg" dusk 1 crop=360:540:220:0
  still "$name-fanart.jpg" dawn 1
  local lines=("The sun rises over the hills." "The road goes on." "Evening comes." "All is quiet.")
  for ((second = 0; second < 360; second += 15)); do
    printf '%d\n00:%02d:%02d,000 --> 00:%02d:%02d,000\n%s\n\n' $((second / 15 + 1)) \
      $((second / 60)) $((second % 60 + 1)) $((second / 60)) $((second % 60 + 9)) \
      "${lines[second / 90]}"
  done >"$name.en.srt"
  echo "<movie><title>A Day in the Hills</title><year>2024</year><genre>Documentary</genre>
    <plot>One journey through the hills, from dawn until night.</plot></movie>" >"$name.nfo"
  made "the film"
}

series() {
  local folder="Series/Night Train (2023)" number=0 title
  scene "$work/train.mp4" night 5
  made "the series' landscape"
  for title in Departure "The Pass" Arrival; do
    number=$((number + 1))
    video "$folder/Season 01/Night Train - S01E0$number - $title.mp4" 300 $((32 + number)) \
      -stream_loop -1 -i "$work/train.mp4"
  done
  still "$folder/poster.jpg" night 5 crop=360:540:240:0
  echo "<tvshow><title>Night Train</title><year>2023</year><genre>Travel</genre>
    <plot>Three nights at the window of a sleeper.</plot></tvshow>" >"$folder/tvshow.nfo"
  video "Photos/2024 Highlands/VID_20240518_213000.mp4" 10 36 -stream_loop -1 -i "$work/train.mp4"
  made "the series"
}

# A photo gets its date from an EXIF segment behind the first marker. That is a little-endian TIFF
# whose only directory points to the EXIF directory, which holds DateTimeOriginal.
photos() {
  local seed=0 number=0 day time hour
  # Each time of day is drawn once, and seen from three places.
  for time in dawn noon dusk night; do
    seed=$((seed + 1))
    ff -filter_complex "$(landscape "$time" $((seed + 7)) 37),hue=h=n*4-6,crop=720:540:n*120:0" \
      -r 24 -frames:v 3 -q:v 2 "$work/$time%d.jpg"
  done
  seed=0
  for day in "2023:08:12 Lakes" "2024:05:18 Highlands" "2024:10:05 Autumn walk"; do
    hour=6 number=$((number + 1))
    for time in dawn noon dusk night; do
      seed=$((seed + 1))
      mkdir -p "Photos/${day:0:4} ${day#* }"
      {
        printf '\xff\xd8\xff\xe1\0\x48Exif\0\0II\x2a\0\x08\0\0\0'
        printf '\x01\0\x69\x87\x04\0\x01\0\0\0\x1a\0\0\0\0\0\0\0'
        printf '\x01\0\x03\x90\x02\0\x14\0\0\0\x2c\0\0\0\0\0\0\0'
        printf '%s %02d:20:00\0' "${day%% *}" "$hour"
        tail -c +3 "$work/$time$number.jpg"
      } >"Photos/${day:0:4} ${day#* }/IMG_$((1000 + seed)).jpg"
      hour=$((hour + 5))
    done
  done
  made "the photos"
}

# `hearth up` imports this file once the home has scanned the library.
history() {
  local now
  printf -v now '%(%s)T' -1
  cat >.history.json <<EOF
{"playlists": [{"name": "Sunday morning", "items": [{"title": "Dawn"}, {"title": "Clover"},
   {"title": "Half Moon"}, {"title": "Slack Water"}, {"title": "Above the Trees"}]}],
 "marks": [
  {"title": "Half Moon", "playCount": 12, "playedAt": $((now - 4000)), "rating": 5},
  {"title": "Slow Burn", "playCount": 7, "playedAt": $((now - 90000)), "favourite": true},
  {"title": "Long Wave", "playCount": 4, "playedAt": $((now - 180000)), "rating": 4},
  {"title": "Undertow", "playCount": 3, "playedAt": $((now - 270000)), "favourite": true},
  {"title": "Ascent", "playCount": 2, "playedAt": $((now - 360000)), "favourite": true},
  {"title": "The Lighthouse Keeper", "positionMs": 300000, "playedAt": $((now - 50000))},
  {"path": "Night Train (2023)/Season 01/Night Train - S01E01 - Departure.mp4", "kind": "video",
   "watched": true, "playedAt": $((now - 80000))}]}
EOF
}

mkdir -p "${1:?usage: sample_library.sh FOLDER [PART...]}/.work"
cd "$1"
readonly work=.work
parts=("${@:2}") jobs=()
trap 'kill "${jobs[@]}" 2>/dev/null' INT TERM  # Background jobs ignore Ctrl-C.
[[ $# -gt 1 ]] || parts=(music book film series photos history)
all_steps=0
for part in "${parts[@]}"; do all_steps=$((all_steps + steps[$part])); done
for part in "${parts[@]}"; do
  "$part" &
  jobs+=($!)
done
failed=0
for job in "${jobs[@]}"; do wait "$job" || failed=1; done
[[ ! -t 2 ]] || echo >&2
rm -r "$work"
[[ $failed -eq 0 ]]
